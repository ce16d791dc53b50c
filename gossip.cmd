@echo off
rem The gossip command for Windows: builds it if its jar is missing, then runs it. Help: gossip --help
rem After changing the sources, rebuild with: mvnw package -DskipTests
setlocal DisableDelayedExpansion

set "root=%~dp0"
set "java=java"
if not defined JAVA_HOME goto choose
set "java=%JAVA_HOME%\bin\java.exe"
if exist "%java%" goto choose
echo gossip: JAVA_HOME has no bin\java.exe, JAVA_HOME="%JAVA_HOME%"; set it to a JDK 25 or later 1>&2
exit /b 1

:choose
set "module=gossip-cli"
set "jar=%root%gossip-cli\target\gossip.jar"
rem Most commands are short-lived, and need only the first compiler.
set "options=-XX:TieredStopAtLevel=1"
if "%~1"=="agent" set "options="
if "%~1"=="sim" set "options=-XX:MaxRAMPercentage=75"
if not "%~1"=="bench" goto build
set "module=gossip-bench"
set "jar=%root%gossip-bench\target\benchmarks.jar"

:build
if exist "%jar%" goto run
echo gossip: building %module% 1>&2
pushd "%root%"
call "%root%mvnw.cmd" -q -B --no-transfer-progress -Dmaven.test.skip=true -Djacoco.skip=true -pl %module% -am package 1>&2
popd
if exist "%jar%" goto run
echo gossip: the build failed; it needs a JDK 25 or later 1>&2
exit /b 1

:run
if "%~1"=="bench" goto bench
"%java%" -XX:+UseSerialGC -Xshare:auto -XX:-UsePerfData %options% -jar "%jar%" %*
exit /b %ERRORLEVEL%

:bench
rem The benchmarks are a separate program, which takes the arguments after the first.
set arguments=%*
"%java%" -XX:+UseSerialGC %options% "-Dgossip.bench.out=%root%gossip-bench\target\bench" --sun-misc-unsafe-memory-access=allow -jar "%jar%" %arguments:*bench=%
exit /b %ERRORLEVEL%
