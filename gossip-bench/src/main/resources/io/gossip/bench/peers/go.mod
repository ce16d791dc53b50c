module host

go 1.18

require github.com/hashicorp/memberlist v0.2.2
