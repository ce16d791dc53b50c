package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The statement in docs/leases.md does what the page says, on a real database. */
class LateTermTest {
    private static final Pattern STATEMENT = Pattern.compile("```sql\n(update .*)\n```");

    private static int write(final Connection database, final String statement, final String state, final long term)
            throws SQLException {
        try (PreparedStatement update = database.prepareStatement(statement)) {
            update.setString(1, state);
            update.setLong(2, term);
            update.setInt(3, 7);
            update.setLong(4, term);
            return update.executeUpdate();
        }
    }

    @Test
    void shouldRefuseWhatAFormerHolderWritesLate() throws IOException, SQLException {
        final Matcher page = STATEMENT.matcher(Files.readString(Path.of("..", "docs", "leases.md")));
        assertTrue(page.find());
        final String statement = page.group(1);
        try (Connection database = DriverManager.getConnection("jdbc:h2:mem:");
                Statement prepare = database.createStatement()) {
            prepare.execute("create table orders (id int primary key, state varchar(9), term bigint)");
            prepare.execute("insert into orders values (7, 'new', 0)");
            assertEquals(1, write(database, statement, "paid", 5));
            assertEquals(1, write(database, statement, "packed", 5), "its own again");
            assertEquals(1, write(database, statement, "sent", 6));
            assertEquals(0, write(database, statement, "packed", 5), "late");
        }
    }
}
