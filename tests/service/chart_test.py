"""The Helm chart against a real kube-apiserver over etcd. No pod runs here: see pods_test.py."""

import json
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path

import yaml
from cluster import PROGRAM
from control_plane import ControlPlane
from pods import CHART, render, run

ENVIRONMENTS = ("dev", "integration", "test", "stage", "production")


def of_kind(objects, *kinds):
    return [each for each in objects if each["kind"] in kinds]


def workloads(objects):
    return of_kind(objects, "StatefulSet", "Deployment")


def named(objects, role):
    return next(each for each in objects if each["metadata"]["name"] == f"hearth-{role}")


def platform_values(platform):
    return yaml.safe_load((CHART / f"values-{platform}.yaml").read_text())


class ApiServerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        work = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        control_plane = cls.enterClassContext(ControlPlane(work))
        control_plane.start_api_server()
        cls.call = control_plane.call

    def create(self, namespace, objects, *flags):
        return self.call("kubectl", "create", "-n", namespace, "--validate=strict", "-f", "-",
                         *flags, objects=objects)

    def make_namespace(self, name, level):
        labels = {"pod-security.kubernetes.io/enforce": level}
        made = self.create(name, [
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}},
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}])
        self.assertEqual(made.returncode, 0, made.stderr)

    def test_it_accepts_all_five_environments(self):
        for name in ENVIRONMENTS:
            with self.subTest(name):
                self.make_namespace(name, "privileged")
                made = self.create(name, render(name, namespace=name))
                self.assertEqual((made.returncode, made.stderr), (0, ""))

    def test_it_accepts_the_values_of_each_platform(self):
        for name in ("eks", "k3s"):
            with self.subTest(name):
                self.make_namespace(name, "privileged")
                made = self.create(name, render("production", platform_values(name), name))
                self.assertEqual((made.returncode, made.stderr), (0, ""))

    def test_helm_installs_and_upgrades_a_region(self):
        for tag in ("one", "two"):
            done = self.call("helm", "upgrade", "--install", "hearth", CHART, "-n", "us",
                             "--create-namespace", "-f", CHART / "values-production.yaml",
                             "--set", f"region=us,image.tag={tag},edge.tlsSecret=site")
            self.assertEqual(done.returncode, 0, done.stderr)
        shown = self.call("kubectl", "get", "-n", "us", "statefulsets,deployments", "-o", "json")
        self.assertEqual([each["spec"]["template"]["spec"]["containers"][0]["image"]
                          for each in json.loads(shown.stdout)["items"]], ["hearth:two"] * 3)

    def test_only_host_ports_keep_its_pods_from_the_restricted_standard(self):
        self.make_namespace("restricted", "restricted")

        def create_pods(values):
            pods = []
            for each in workloads(render("production", values)):
                template = each["spec"]["template"]
                template["metadata"]["name"] = each["metadata"]["name"]
                template["spec"]["volumes"] += [
                    {"name": claim["metadata"]["name"], "persistentVolumeClaim": {"claimName": "a"}}
                    for claim in each["spec"].get("volumeClaimTemplates", [])]
                pods.append({"apiVersion": "v1", "kind": "Pod", **template})
            return self.create("restricted", pods, "--dry-run=server")

        self.assertEqual(create_pods({"superPeer": {"hostPorts": False}}).stderr, "")
        self.assertIn("hostPort", create_pods({}).stderr)


class RenderingTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.rendered = {name: render(name) for name in ENVIRONMENTS}

    def test_all_environments_run_one_image_and_hold_no_secret(self):
        objects = [each for rendered in self.rendered.values() for each in rendered]
        self.assertEqual(of_kind(objects, "Secret"), [])
        self.assertEqual(len({container["image"] for each in workloads(objects) for container in
                              each["spec"]["template"]["spec"]["containers"]}), 1)

    def test_hearth_accepts_every_configuration(self):
        work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, objects in self.rendered.items():
            for each in of_kind(objects, "ConfigMap"):
                role = each["metadata"]["labels"]["app.kubernetes.io/component"]
                with self.subTest(name, role=role):
                    (work / "role.toml").write_text(each["data"][f"{role}.toml"])
                    run(PROGRAM, "config", "check", role, "--file", work / "role.toml",
                        env={"HOME": str(work), "HEARTH_SUPER_PEER__PUBLIC": "192.0.2.1",
                             "AWS_ENDPOINT_URL": "http://127.0.0.1:9", "AWS_ACCESS_KEY_ID": "key",
                             "AWS_SECRET_ACCESS_KEY": "secret"})

    def test_a_drain_fits_into_the_grace_period(self):
        for objects in self.rendered.values():
            maps = {each["metadata"]["name"]: each["data"]
                    for each in of_kind(objects, "ConfigMap")}
            for each in of_kind(objects, "Deployment"):
                name = each["metadata"]["name"]
                role = name.removeprefix("hearth-")
                drain = tomllib.loads(maps[name][f"{role}.toml"])[role]["drain_time"]
                grace = each["spec"]["template"]["spec"]["terminationGracePeriodSeconds"]
                self.assertGreater(grace, int(drain.removesuffix("s")) + 30)
                self.assertNotIn("replicas", each["spec"], "an upgrade would undo the autoscaler")

    def test_an_edge_stays_ready_until_its_load_balancer_has_dropped_it(self):
        _, edge = sorted(of_kind(self.rendered["production"], "Deployment"),
                         key=lambda each: "edge" in each["metadata"]["name"])
        pod = edge["spec"]["template"]["spec"]
        self.assertEqual(pod["containers"][0]["lifecycle"]["preStop"]["exec"]["command"],
                         ["sleep", "60"])
        self.assertGreater(pod["terminationGracePeriodSeconds"], 60 + 120)

    def test_super_peers_and_edges_scale_with_their_load(self):
        def average(name, value):
            return [{"type": "Pods", "pods": {
                "metric": {"name": name},
                "target": {"type": "AverageValue", "averageValue": value}}}]

        metrics = {each["metadata"]["name"]: each["spec"]["metrics"][1:]
                   for each in of_kind(self.rendered["production"], "HorizontalPodAutoscaler")}
        self.assertEqual(metrics, {"hearth-edge": average("hearth_edge_load_ratio", "600m")
                                   + average("hearth_edge_bytes", "75000k"),
                                   "hearth-super-peer": average("hearth_relay_load_ratio", "300m")})

    def test_edges_that_scale_with_their_traffic_share_no_node(self):
        edge = named(workloads(self.rendered["production"]), "edge")["spec"]
        rules = edge["template"]["spec"]["affinity"]["podAntiAffinity"]
        self.assertEqual(rules["requiredDuringSchedulingIgnoredDuringExecution"], [
            {"topologyKey": "kubernetes.io/hostname", "labelSelector": edge["selector"]}])
        self.assertNotIn("affinity", json.dumps(self.rendered["dev"]))

    def test_an_edge_is_told_its_proxies(self):
        proxies = ["10.1.0.0/24", "fd00::1"]
        maps = of_kind(render("test", {"edge": {"trustedProxies": proxies}}), "ConfigMap")
        settings = tomllib.loads(named(maps, "edge")["data"]["edge.toml"])
        self.assertEqual(settings["edge"]["trusted_proxies"], proxies)

    def test_directories_on_eks_name_their_storage_class(self):
        directory, = of_kind(render("production", platform_values("eks")), "StatefulSet")
        claim, = directory["spec"]["volumeClaimTemplates"]
        self.assertEqual((claim["spec"]["storageClassName"], claim["spec"]["resources"]),
                         ("gp2", {"requests": {"storage": "50Gi"}}))

    def test_a_super_peer_waits_for_its_name(self):
        objects = render("production", platform_values("eks"))
        waiter, = named(workloads(objects), "super-peer")["spec"]["template"]["spec"][
            "initContainers"]
        self.assertEqual(waiter["args"], ["$(NODE_NAME).nodes.example.net"])
        script = named(of_kind(objects, "ConfigMap"), "super-peer")["data"]["await_name.sh"]
        for address in ("localhost", "localhost:24372", "127.0.0.1", "::1", "[::1]:24372"):
            self.assertEqual(run("sh", "-c", script, "sh", address, timeout=30), "")

        # The record appears in a hosts file that only the script sees, and no DNS server is near.
        hosts = Path(self.enterContext(tempfile.TemporaryDirectory())) / "hosts"
        hosts.touch()
        with subprocess.Popen(["unshare", "--mount", "--net", "timeout", "30", "sh", "-c",
                               f"ip link set lo up; mount --bind {hosts} /etc/hosts\n{script}",
                               "sh", "node.invalid"], stdout=subprocess.PIPE, text=True) as waiting:
            self.assertIn("Waiting for a DNS record for node.invalid", waiting.stdout.readline())
            self.assertIsNone(waiting.poll())
            hosts.write_text("192.0.2.1 node.invalid\n")
            self.assertEqual(waiting.wait(), 0)

    def test_only_the_chosen_source_of_credentials_reaches_the_pods(self):
        for source, expected in [("variables", {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"}),
                                 ("file", {"AWS_SHARED_CREDENTIALS_FILE"}), ("identity", set())]:
            for each in workloads(render("production", {"store": {"credentials": source}})):
                pod = each["spec"]["template"]["spec"]
                self.assertEqual({variable["name"] for variable in pod["containers"][0]["env"]
                                  if variable["name"].startswith("AWS_")}, expected)
                self.assertEqual("store" in [volume["name"] for volume in pod["volumes"]],
                                 source == "file")

    def test_the_platforms_get_load_balancers_that_households_reach(self):
        def balancers(platform):
            values = platform_values(platform)
            return [each for each in of_kind(render("production", values), "Service")
                    if each["spec"].get("type") == "LoadBalancer"]

        ports = [port["port"] for each in balancers("k3s") for port in each["spec"]["ports"]]
        self.assertCountEqual(ports, [80, 443, 24374])
        self.assertEqual([each["metadata"]["annotations"][
            "service.beta.kubernetes.io/aws-load-balancer-scheme"] for each in balancers("eks")],
            ["internet-facing"] * 3)

    def test_production_cannot_be_drilled_by_accident(self):
        self.assertNotIn("fault.sh", json.dumps(self.rendered["production"]))

    def test_bad_values_are_refused(self):
        for values, words in [({"region": "Europe West"}, "region"),
                              ({"superpeer": {}}, "superpeer"),
                              ({"store": {"location": "/srv/store"}}, "location"),
                              ({"store": {"location": ""}}, "needs store.location"),
                              ({"edge": {"autoscaling": {"minReplicas": 99}}}, "maxReplicas")]:
            with self.assertRaisesRegex(AssertionError, f"Error(?s:.*){words}"):
                render("production", values)


if __name__ == "__main__":
    unittest.main()
