"""Prints each TCP packet between this machine and the others on one link, and between a client and
one server on this machine.

Arguments: the machine's address on that link, and the port of that server.
A line: time in seconds, client, server, 1 if the client sent the packet, payload in bytes, flags.
"""
import fcntl
import select
import socket
import struct
import sys
import time

EVERY_PROTOCOL = 3  # packet(7); a socket for one protocol sees nothing that goes out
IP_VERSION_4 = 0x0800
SIOCGIFADDR = 0x8915  # netdevice(7)
SO_RCVBUFFORCE = 33  # socket(7)
PACKET_OUTGOING = 4  # packet(7)
TCP = 6


def link_with(address):
    probe = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    for _, name in socket.if_nameindex():
        try:
            answer = fcntl.ioctl(probe, SIOCGIFADDR, struct.pack("256s", name.encode()))
        except OSError:
            continue  # it has no address
        if socket.inet_ntoa(answer[20:24]) == address:
            return name
    sys.exit("no link has the address " + address)


def listen(link):
    raw = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(EVERY_PROTOCOL))
    raw.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 16 << 20)
    raw.bind((link, EVERY_PROTOCOL))
    return raw


def end(address, port):
    return "%s:%d" % (socket.inet_ntoa(address), port)


def tell(packet, sent, port):
    """sent: whether this machine sent it, if another one is at the other end"""
    if packet[23] != TCP:
        return
    header = 14 + (packet[14] & 15) * 4
    total = struct.unpack("!H", packet[16:18])[0]
    source, target = struct.unpack("!HH", packet[header : header + 4])
    payload = 14 + total - header - (packet[header + 12] >> 4) * 4
    flags = packet[header + 13]
    if sent is None:
        if port not in (source, target):
            return
        sent = target == port
    ends = end(packet[26:30], source), end(packet[30:34], target)
    client, server = ends if sent else reversed(ends)
    print("%.4f %s %s %d %d %d" % (time.time(), client, server, sent, payload, flags))


sys.stdout.reconfigure(line_buffering=True)
address, port = sys.argv[1], int(sys.argv[2])
others, itself = listen(link_with(address)), listen("lo")
print("ready")
while True:
    for raw in select.select([others, itself], [], [])[0]:
        packet, sender = raw.recvfrom(128)
        if sender[1] != IP_VERSION_4:
            continue
        sent = sender[2] == PACKET_OUTGOING
        if raw is others:
            tell(packet, sent, port)
        elif sent:  # there, each packet comes twice
            tell(packet, None, port)
