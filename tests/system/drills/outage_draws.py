"""Draws a drill from a seed: five minutes of ordinary traffic, then an outage or routine work."""

import dataclasses
import json
import random

QUIET_S = 300
FAULT_S = 215
REGIONS = ("us", "eu", "ap")
ALL, LISTED = ("directory", "super-peer", "edge"), ("directory", "super-peer")
PROBES = ("edge", "browse", "directory", "stream")
# The servers of each role in a region.
SIZES = {"one": (1, 1, 1), "three": (1, 1, 1), "many": (2, 2, 2)}


@dataclasses.dataclass(frozen=True)
class Kind:
    """How a fault of the drill language is drawn."""

    target: object = ALL  # The roles that it strikes, "links", "region", or None if it takes none.
    keys: dict = dataclasses.field(default_factory=dict)  # The values to choose from.
    lasts: bool = True
    weight: int = 2
    is_unseen: bool = False  # docs/limits.md lists it as a fault that no server can see.


def unseen(target, keys=None, lasts=True):
    return Kind(target, keys or {}, lasts, weight=1, is_unseen=True)


CLOCK = {"by": ["1m", "-1h", "400d"]}
KINDS = {
    "process.kill": Kind(weight=16),
    "process.restart": Kind(lasts=False, weight=6),
    "process.pause": Kind(weight=6),
    "process.slow": Kind(keys={"factor": [300, 1500, 10000]}, weight=6),
    "region.kill": Kind("region", {"disks": ["keep", "wipe"]}, weight=4),
    "region.drain": Kind("region"),
    "node.strike": Kind(LISTED, lasts=False),
    "node_list.wrong": Kind(LISTED, {"how": ["omit", "address", "expired", "foreign"]}),
    "dns.fail": Kind(),
    "link.partition": Kind("links", weight=12),
    "link.latency": Kind("links", {"add": ["250ms", "600ms", "2s"]}, weight=8),
    "link.loss": Kind("links", {"ratio": [0.3, 0.6, 1]}, weight=4),
    "link.duplicate": Kind("links", {"ratio": [0.3, 1]}, weight=1),
    "link.reorder": Kind("links", {"ratio": [0.3, 1], "within": ["500ms", "2s"]}),
    "link.clog": Kind("links", weight=4),
    "link.half_open": Kind("links", lasts=False),
    "disk.power_loss": Kind(LISTED, {"tail": ["dropped", "torn"]}, weight=4),
    "disk.wipe": Kind(LISTED),
    "disk.bitrot": Kind(LISTED, {"where": ["wal", "sst"]}, lasts=False, weight=1),
    "disk.full": Kind(LISTED),
    "disk.error": Kind(LISTED, {"operation": ["read", "write", "sync"], "ratio": [0.1, 1]}),
    "disk.stall": Kind(LISTED, {"at_least": ["2s"], "at_most": ["4s", "30s"]}, weight=6),
    "clock.offset": Kind(keys=CLOCK, weight=4),
    "clock.step": Kind(keys=CLOCK, lasts=False),
    "clock.drift": Kind(keys={"ppm": [100000, -500000]}),
    "event.poison": Kind(("directory",), lasts=False),
    "store.outage": Kind(None, {"how": ["down", "full", "refusing", "unanswered"]}, weight=1),
    "store.damage": Kind(None, lasts=False, weight=1),
    "export.fail": Kind(None, weight=1),
    "load.surge": Kind(None, {"factor": [5]}, weight=1),
    "link.bandwidth": unseen("links", {"rate_mbit": [0.01, 0.05]}),
    "link.filter": unseen("links", {"kinds": [["ticket_issued"]]}),
    "relay.tamper": unseen(("super-peer",), {"how": ["flip", "truncate"]}),
    "directory.lie": unseen(("directory",), {"how": ["withhold", "forge"]}),
    "edge.mistype_domain": unseen(("edge",)),
    "ca.outage": unseen(None),
    "load.hot_item": unseen(None, {"home": ["home/1"], "rate_mbit": [0.1]}),
    "load.reconnect_herd": unseen(("home", "client"), lasts=False),
    "home.sleep": unseen(("home",)),
    "home.nat_rebind": unseen(("home", "client"), lasts=False),
}
# These are an operator's steps, or stop the monitor's clock too.
NO_OUTAGES = {"all.heal", "cluster.recover", "cluster.restore", "node.drain", "node.replace",
              "node_list.renew", "process.reset", "process.upgrade", "region.restore", "time.leap"}


def toml_of(value):
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key} = {toml_of(each)}" for key, each in value.items()) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(map(toml_of, value)) + "]"
    return json.dumps(value)


class Draw:
    """`method` has its times in seconds. One seed in four is routine work."""

    def __init__(self, seed):
        self.chance = chance = random.Random(seed)
        self.is_routine, self.is_unseen = seed % 4 == 0, False
        self.size = chance.choice(["one", "three", "three", "many"])
        self.regions = REGIONS[:1] if self.size == "one" else REGIONS
        self.dns = chance.choice(["plain", "geographic"])
        self.homes, self.is_night = 6, False
        self.begin = QUIET_S + chance.randrange(15)  # Scrapes come every 15 s.
        self.method = []
        if self.is_routine:
            self.draw_routine()
        else:
            self.draw_outage()

    def nodes(self, roles, regions):
        counts = dict(zip(ALL, SIZES[self.size], strict=True))
        return [f"{region}/{role}/{number + 1}" for region in regions for role in roles
                for number in range(counts[role])]

    def add(self, at, fault, **keys):
        self.method.append({"at": at, "fault": fault, **keys})

    def strikes(self, role):
        fault = self.method[0]["fault"]
        return (role in str(self.method) or fault == "region.kill"
                or (fault, role) == ("region.drain", "super-peer"))

    def some_regions(self):
        count = self.chance.choice([1, 2, 2, 3, 3, 3, 3])
        return self.chance.sample(self.regions, min(count, len(self.regions)))

    def draw_links(self):
        """Returns the keys of one or two faults."""
        chance = self.chance
        form = chance.choice(["between", "between", "all", "backbone", "firewall"])
        if form == "backbone" and self.size != "one":
            return [{"backbone": True}]
        if form == "firewall":
            return [{"from": each, "to": "super-peer"} for each in ("home", "client")]
        first, second = chance.sample(ALL, 2)
        links = {"from": {"nodes": self.nodes([first], self.some_regions())}}
        if form == "between":
            links |= {"to": second, "one_way": chance.random() < 0.3}
        return [links]

    def draw_targets(self, kind):
        if kind.target is None:
            return [{}]
        if kind.target == "links":
            return self.draw_links()
        if kind.target == "region":
            return [{"region": each} for each in self.some_regions()]
        if "home" in kind.target:
            return [{"role": self.chance.choice(kind.target)}]
        roles = self.chance.choice([kind.target, *([each] for each in kind.target)])
        return [{"nodes": self.nodes(roles, [each])} for each in self.some_regions()]

    def draw_outage(self):
        chance = self.chance
        (name,) = chance.choices(list(KINDS), [each.weight for each in KINDS.values()])
        kind = KINDS[name]
        self.is_unseen = kind.is_unseen
        keys = {key: chance.choice(values) for key, values in kind.keys.items()}
        period = chance.choice([5, 8, 11, 15, 22, 30, 45, 60])
        repeats = chance.random() < (0.45 if kind.lasts else 0.8)
        if repeats and name != "node.strike":
            keys |= {"every": f"{period}s", "times": FAULT_S // period + 1}
        if kind.lasts:
            share = chance.uniform(0.4, 0.9)
            keys["for"] = f"{round(1000 * period * share)}ms" if "every" in keys else f"{FAULT_S}s"
        targets = self.draw_targets(kind)
        if name == "node.strike":  # Nobody can sign a list without directories.
            spared = self.nodes(["directory"], self.regions[:1])[0]
            targets = [{"nodes": nodes} for each in targets
                       if (nodes := [node for node in each["nodes"] if node != spared])]
            targets = targets or [{"role": "super-peer"}]
        # Servers that fail again and again seldom do so in step.
        spread = period if "every" in keys and chance.random() < 0.5 else 1
        for target in targets:
            self.add(self.begin + chance.randrange(spread), name, **target, **keys)
        # Only a probe from outside sees a bad line to the households, unless it cuts homes off.
        if targets[0].get("from") == "home":
            self.is_unseen |= name not in ("link.partition", "link.clog") or "every" in keys

    def draw_routine(self):
        chance, at = self.chance, self.begin
        self.is_night = chance.random() < 0.2
        works = ["upgrade", "home off"]
        if self.size != "one":
            works += ["upgrade", "drain", "reboot", "reboot", "drained upgrade", "replace"]
        work = chance.choice(works)
        if work == "home off":
            self.homes = chance.choice([1, 5])
            self.add(at, chance.choice(["process.kill", "home.sleep"]), role="home",
                     **{"for": f"{FAULT_S}s"})
        elif work == "upgrade":
            steps = [self.nodes(ALL, [each]) for each in self.regions]
            if self.size == "many":
                steps = [[node] for role in ALL for node in self.nodes([role], self.regions)]
            pause = chance.randrange(10, 20) if self.size == "many" else chance.randrange(15, 60)
            for number, nodes in enumerate(steps):
                self.add(at + number * pause, "process.upgrade", nodes=nodes)
        elif work == "replace":
            for number, node in enumerate(self.nodes(LISTED, [chance.choice(self.regions)])):
                self.add(at + 45 * number, "node.replace", nodes=[node])
        else:
            for region in self.regions[:1 if work == "drain" else chance.choice([1, 2, 3])]:
                at = self.draw_maintenance(at, region, work)

    def draw_maintenance(self, at, region, work):
        """Drains the region, works on it and undrains it. Returns when the next one may begin."""
        drained = self.chance.randrange(45, 70)
        away = {"drain": 150, "reboot": self.chance.randrange(20, 120), "drained upgrade": 0}[work]
        length = drained + away + self.chance.randrange(2, 20)
        self.add(at, "region.drain", region=region, **{"for": f"{length}s"})
        nodes = self.nodes(ALL, [region])
        if work == "reboot":
            self.add(at + drained, "process.kill", nodes=nodes, **{"for": f"{away}s"})
        elif work == "drained upgrade":
            self.add(at + drained, "process.upgrade", nodes=nodes)
        return at + length + self.chance.randrange(5, 20)

    def text(self):
        """The drill file."""
        directories, super_peers, edges = SIZES[self.size]
        method = [{**each, "at": f"{each['at']}s"}
                  for each in sorted(self.method, key=lambda each: each["at"])]
        drill = {
            "drill": "drawn", "says": "A drawn outage, or routine work.", "tolerance": "beyond",
            "topology": {"regions": list(self.regions), "directories_per_region": directories,
                         "super_peers_per_region": super_peers, "edges_per_region": edges,
                         "homes": self.homes, "clients": self.homes, "dns": self.dns},
            "method": method,
            # After routine work, the run goes on for as long as an alert could still come.
            "objectives": {"hold": "100s" if self.is_routine else "1s"},
            "verify": {"converge_within": "1s"}}
        if not self.is_routine and "every" not in method[0] and "for" not in method[0]:
            drill["sim"] = {"duration": f"{self.begin + FAULT_S}s"}
        if not self.is_night:
            drill["workload"] = {"streams": {"count": 1, "rate_mbit": 0.05}, "browse_per_s": 1,
                                 "commands_per_s": 0.5, "browsers_per_s": 1}
            drill["steady_state"] = [{"probe": f"{each}.success_ratio", "at_least": 0.95}
                                     for each in PROBES]
        return "".join(f"{key} = {toml_of(value)}\n" for key, value in drill.items())
