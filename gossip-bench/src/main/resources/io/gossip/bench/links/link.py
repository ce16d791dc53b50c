"""Emulates a link between two local addresses, inside a new network namespace. Unlike tc netem, it needs no optional queueing module.

Arguments: the two addresses, the round trip in ms, the rate in Mbit/s and the length of the drop-tail queue in ms.
It echoes each line of its input once the link is up, and ends with its input.
"""
import collections
import fcntl
import os
import select
import socket
import struct
import subprocess
import sys
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x1, 0x1000
SOURCE_ADDRESS = slice(12, 16)

left, right = sys.argv[1:3]
delay, bytes_per_second, max_wait = int(sys.argv[3]) / 2e3, int(sys.argv[4]) * 125e3, int(sys.argv[5]) / 1e3

tun = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH22x", b"wan", IFF_TUN | IFF_NO_PI))
for name, value in ("wan/accept_local", "1"), ("wan/rp_filter", "0"), ("all/rp_filter", "0"):
    with open("/proc/sys/net/ipv4/conf/" + name, "w") as setting:
        setting.write(value)
os.environ["PATH"] += ":/usr/sbin:/sbin"
# The rules for outgoing packets precede the lookup of local addresses, which would bypass the link.
# Unbound sockets get the opposite address as their source. Otherwise a node's port probes would find remote members near.
subprocess.run(["ip", "-batch", "-"], check=True, text=True, input=f"""link set wan txqueuelen 20000 up
addr add {left} dev wan
addr add {right} dev wan
route replace local {left} dev wan table local src {right}
route replace local {right} dev wan table local src {left}
route add default dev wan table 7 congctl cubic
rule add pref 10 iif lo from {left} to {right} table 7
rule add pref 10 iif lo from {right} to {left} table 7
rule add pref 20 table local
rule del pref 0
""")

queues = {socket.inet_aton(address): collections.deque() for address in (left, right)}


def enqueue(packet, now):
    queue = queues.get(packet[SOURCE_ADDRESS])
    if queue is not None:
        start = max(now, queue[-1][0] - delay) if queue else now
        if start - now <= max_wait:
            queue.append((start + len(packet) / bytes_per_second + delay, packet))


while True:
    timeout = min((max(0, queue[0][0] - time.monotonic()) for queue in queues.values() if queue), default=None)
    readable = select.select([tun, 0], [], [], timeout)[0]
    if 0 in readable and os.write(1, os.read(0, 100)) == 0:
        break
    now = time.monotonic()
    if tun in readable:
        enqueue(os.read(tun, 2048), now)
    for queue in queues.values():
        while queue and queue[0][0] <= now:
            os.write(tun, queue.popleft()[1])
