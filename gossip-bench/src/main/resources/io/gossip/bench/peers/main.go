// This program runs memberlist nodes for "gossip bench peers". NodeHost.java describes its commands, and Event.java its output.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"log"
	"os"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

type event struct {
	kind, node, subject string
	timeNs              int64
}

// defaults is the configuration of every node. Flags can change its timers.
var defaults = memberlist.DefaultLANConfig()

var events = make(chan event, 1<<16)

// printEvents prints in batches, so that the launcher does not run while a broadcast is under way.
func printEvents() {
	out := bufio.NewWriter(os.Stdout)
	for first := range events {
		time.Sleep(10 * time.Millisecond)
		batch := []event{first}
		for len(events) > 0 {
			batch = append(batch, <-events)
		}
		for _, e := range batch {
			fmt.Fprintln(out, e.kind, e.node, e.subject, e.timeNs)
		}
		out.Flush()
	}
}

// broadcast is a message in a node's retransmit queue.
type broadcast []byte

func (b broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (b broadcast) Message() []byte                       { return b }
func (b broadcast) Finished()                             {}
func (b broadcast) UniqueBroadcast()                      {}

// node is the delegate of one memberlist. Its messages are "b TEXT" (broadcast), "q TEXT SENDER" (request) and "r TEXT" (response).
type node struct {
	name    string
	list    *memberlist.Memberlist
	queue   memberlist.TransmitLimitedQueue
	members sync.Map
	seen    sync.Map
}

func start(name, seed string) *node {
	n := &node{name: name}
	config := *defaults
	config.Name, config.BindAddr, config.BindPort = name, "127.0.0.1", 0
	config.Delegate, config.Events = n, n
	n.queue.RetransmitMult, n.queue.NumNodes = config.RetransmitMult, n.memberCount
	var err error
	n.list, err = memberlist.Create(&config)
	if err == nil && seed != "-" {
		err = n.join(seed)
	}
	if err != nil {
		log.Fatal(err)
	}
	n.report("VERSION", version())
	n.report("COMPILED", "0")
	n.report("STARTED", n.list.LocalNode().Address())
	return n
}

// join also contacts every member that the seed knows. A member that missed the gossip about the new node would otherwise learn of it
// only from a periodic state exchange, up to a minute later.
func (n *node) join(seed string) error {
	if _, err := n.list.Join([]string{seed}); err != nil {
		return err
	}
	var others []string
	for _, member := range n.list.Members() {
		if member.Name != n.name {
			others = append(others, member.Address())
		}
	}
	_, err := n.list.Join(others)
	return err
}

func version() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, module := range info.Deps {
			if module.Path == "github.com/hashicorp/memberlist" {
				return module.Version
			}
		}
	}
	return "from-GOPATH"
}

func (n *node) report(kind, subject string) {
	events <- event{kind, n.name, subject, time.Now().UnixNano()}
}

func (n *node) memberCount() (count int) {
	n.members.Range(func(_, _ any) bool { count++; return true })
	return count
}

// forward queues a broadcast the first time that the node sees it. memberlist leaves this to the application.
func (n *node) forward(text string) bool {
	_, isKnown := n.seen.LoadOrStore(text, true)
	if !isKnown {
		n.queue.QueueBroadcast(broadcast("b " + text))
	}
	return !isKnown
}

func (n *node) send(target, message string) {
	if member, ok := n.members.Load(target); ok {
		if err := n.list.SendBestEffort(member.(*memberlist.Node), []byte(message)); err != nil {
			log.Print(err)
		}
	}
}

func (n *node) NotifyMsg(message []byte) {
	words := strings.Fields(string(message))
	if words[0] == "q" {
		n.send(words[2], "r "+words[1])
	} else if words[0] == "r" || n.forward(words[1]) {
		n.report("RECEIVED", words[1])
	}
}

func (n *node) NotifyJoin(member *memberlist.Node) {
	copied := *member
	n.members.Store(member.Name, &copied)
	n.report("JOINED", member.Name)
}

func (n *node) NotifyLeave(member *memberlist.Node) {
	n.members.Delete(member.Name)
	n.report("FAILED", member.Name)
}

func (n *node) GetBroadcasts(overhead, limit int) [][]byte {
	return n.queue.GetBroadcasts(overhead, limit)
}

func (n *node) NotifyUpdate(*memberlist.Node) {}
func (n *node) NodeMeta(int) []byte           { return nil }
func (n *node) LocalState(bool) []byte        { return nil }
func (n *node) MergeRemoteState([]byte, bool) {}

func main() {
	flag.DurationVar(&defaults.ProbeInterval, "probe-interval", defaults.ProbeInterval, "the time between two probes")
	flag.DurationVar(&defaults.ProbeTimeout, "probe-timeout", defaults.ProbeTimeout, "the wait for a direct ack")
	flag.IntVar(&defaults.SuspicionMult, "suspicion-mult", defaults.SuspicionMult, "scales the shortest suspicion")
	flag.IntVar(&defaults.SuspicionMaxTimeoutMult, "suspicion-max-mult", defaults.SuspicionMaxTimeoutMult, "the longest suspicion over the shortest")
	flag.Parse()
	go printEvents()
	nodes := map[string]*node{}
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		words := strings.Fields(in.Text())
		n := nodes[words[1]]
		switch words[0] {
		case "start":
			nodes[words[1]] = start(words[1], words[2])
		case "broadcast":
			n.report("SENT", words[2])
			n.forward(words[2])
		case "request":
			n.report("SENT", words[2])
			n.send(words[3], "q "+words[2]+" "+n.name)
		}
	}
}
