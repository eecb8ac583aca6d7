"""Makes TUF repositories with python-tuf, honest ones and attacked ones.

    tuf_repositories.py FOLDER OLD_TARGET NEW_TARGET

Each story gets a folder with root.json, the repository as it is at first (before) and later (after),
and what python-tuf's own client makes of the later one when it has seen the first (verdict).
"""

import copy
import hashlib
import json
import sys
from datetime import datetime, timedelta, timezone
from pathlib import Path

from securesystemslib.signer import CryptoSigner
from tuf.api.exceptions import DownloadError, DownloadHTTPError, RepositoryError
from tuf.api.metadata import Metadata, MetaFile, Root, Snapshot, TargetFile, Targets, Timestamp
from tuf.ngclient import FetcherInterface, Updater

NAME = "trusted_root.json"
OLD, NEW = (Path(file).read_bytes() for file in sys.argv[2:4])
STORIES = []
story = STORIES.append


def days(count):
    return datetime.now(timezone.utc) + timedelta(days=count)


class Repository:
    """Begins at version 2 of all but the root. Two of three keys sign a root."""

    def __init__(self):
        self.files, self.signers = {}, {}
        self.root, self.targets = Root(expires=days(180)), Targets(expires=days(180))
        self.snapshot, self.timestamp = Snapshot(expires=days(180)), Timestamp(expires=days(7))
        self.root.unrecognized_fields["x-note"] = {"\U0001f511": 'a "\\\n', "\uff21": None}
        self.root.roles["root"].threshold = 2
        for role in self.root.roles:
            self.replace_keys(role)
        self.files["1.root.json"] = self.signed(self.root)
        self.publish(OLD)

    def replace_keys(self, role, generate=CryptoSigner.generate_ecdsa):
        former = self.signers.get(role, [])
        for signer in former:
            self.root.revoke_key(signer.public_key.keyid, role)
        self.signers[role] = [generate() for _ in range(3 if role == "root" else 1)]
        for signer in self.signers[role]:
            self.root.add_key(signer.public_key, role)
        return former

    def signed(self, content, signers=None):
        metadata = Metadata(content)
        for signer in signers or self.signers[content.type]:
            metadata.sign(signer, append=True)
        return metadata.to_bytes()

    def new_root(self, signers=None):
        self.root.version += 1
        self.files[f"{self.root.version}.root.json"] = self.signed(self.root, signers)

    def name(self, prefix, name):
        return f"{prefix}.{name}" if self.root.consistent_snapshot else name

    def target(self, content):
        return "targets/" + self.name(hashlib.sha256(content).hexdigest(), NAME)

    def publish(self, content=NEW):
        for each in (self.targets, self.snapshot, self.timestamp):
            each.version += 1
        self.files[self.target(content)] = content
        self.targets.targets[NAME] = TargetFile.from_data(NAME, content)
        self.files[self.name(self.targets.version, "targets.json")] = self.signed(self.targets)
        self.snapshot.meta["targets.json"] = MetaFile(self.targets.version)
        snapshot = self.signed(self.snapshot)
        self.files[self.name(self.snapshot.version, "snapshot.json")] = snapshot
        self.timestamp.snapshot_meta = MetaFile.from_data(self.snapshot.version, snapshot, ["sha256"])
        self.files["timestamp.json"] = self.signed(self.timestamp)

    def edit(self, name, change):
        document = json.loads(self.files[name])
        change(document)
        self.files[name] = json.dumps(document).encode()


def for_roles(*roles):
    def add(tell):
        for role in roles:
            def one(repository, role=role):
                tell(repository, role)
            one.__name__ = f"{role}_{tell.__name__}"
            story(one)
    return add


@story
def unchanged(r):
    pass


@story
def updated(r):
    r.publish()


@story
def plain_names(r):
    r.root.consistent_snapshot = False
    r.new_root()
    r.publish()


@story
def all_keys_rotated_past_an_expired_root(r):
    for expires, generate in ((-1, CryptoSigner.generate_ecdsa), (9, CryptoSigner.generate_ed25519)):
        r.root.expires = days(expires)
        former = {role: r.replace_keys(role, generate) for role in r.root.roles}
        r.new_root(former["root"][:2] + r.signers["root"][1:])
    r.publish()


@story
def one_holder_did_not_sign(r):
    r.new_root()
    r.edit("2.root.json", lambda root: root["signatures"][0].update(sig=""))
    r.publish()


@story
def versions_begin_anew_with_new_keys(r):
    for role in ("timestamp", "snapshot", "targets"):
        r.replace_keys(role)
        getattr(r, role).version = 0
    r.new_root()
    r.publish()


@for_roles("timestamp", "snapshot", "targets")
def rolled_back(r, role):
    getattr(r, role).version = 0
    r.publish()


@for_roles("root", "timestamp", "snapshot", "targets")
def frozen(r, role):
    getattr(r, role).expires = days(-1)
    r.new_root()
    r.publish()


@for_roles("timestamp", "snapshot", "targets")
def by_a_revoked_key(r, role):
    r.signers[role] = r.replace_keys(role)
    r.new_root()
    r.publish()


@story
def targets_by_the_key_of_another_role(r):
    r.signers["targets"] = r.signers["timestamp"]
    r.publish()


@story
def root_below_the_old_threshold(r):
    r.new_root(r.replace_keys("root")[:1] + r.signers["root"])


@story
def root_below_its_own_threshold(r):
    r.new_root(r.replace_keys("root") + r.signers["root"][:1])


@story
def root_with_one_signature_twice(r):
    r.new_root(r.signers["root"][:1])
    r.edit("2.root.json", lambda root: root["signatures"].append(root["signatures"][0]))


@story
def one_key_under_two_names(r):
    twin = copy.copy(r.signers["targets"][0].public_key)
    twin.keyid = "twin"
    r.root.add_key(twin, "targets")
    r.root.roles["targets"].threshold = 2
    r.new_root()
    r.publish()
    r.edit("3.targets.json", lambda it: it["signatures"].append(it["signatures"][0] | {"keyid": "twin"}))


@story
def root_replayed(r):
    r.files["2.root.json"] = r.files["1.root.json"]


@story
def timestamp_reissued(r):
    r.timestamp.version -= 1
    r.publish()


@story
def timestamp_prolonged(r):
    r.publish()
    r.edit("timestamp.json", lambda it: it["signed"].update(expires="2999-01-01T00:00:00Z"))


@story
def snapshot_as_timestamp(r):
    r.files["timestamp.json"] = r.signed(r.snapshot, r.signers["timestamp"])


@story
def snapshot_exchanged(r):
    r.publish()
    r.snapshot.meta["targets.json"] = MetaFile(2)
    r.files["3.snapshot.json"] = r.signed(r.snapshot)


@story
def targets_exchanged(r):
    r.publish()
    r.files["3.targets.json"] = r.files["2.targets.json"]


@story
def target_exchanged(r):
    r.publish()
    r.files[r.target(NEW)] = NEW.swapcase()


@story
def endless(r):
    r.files["timestamp.json"] += b" " * (2 << 20)


@story
def web_page(r):
    r.files["2.root.json"] = b"<html>Sign in to use this network</html>"


class Files(FetcherInterface):
    def __init__(self, files):
        self.files = files

    def _fetch(self, url):
        name = url.removeprefix("tuf://")
        if name not in self.files:
            raise DownloadHTTPError(name, 404)
        return iter([self.files[name]])


def verdict(folder, files):
    try:
        client = Updater(str(folder), "tuf://", str(folder), "tuf://targets/", Files(files),
                         bootstrap=files["1.root.json"])
        content = Path(client.download_target(client.get_targetinfo(NAME))).read_bytes()
        return {OLD: "old", NEW: "new"}[content]
    except (RepositoryError, DownloadError):
        return "refused"


def write(folder, files):
    (folder / "targets").mkdir(parents=True)
    for name, content in files.items():
        (folder / name).write_bytes(content)


for tell in STORIES:
    home, repository = Path(sys.argv[1], tell.__name__), Repository()
    write(home / "before", repository.files)
    assert verdict(home / "client", repository.files) == "old"
    tell(repository)
    write(home / "after", repository.files)
    (home / "root.json").write_bytes(repository.files["1.root.json"])
    (home / "verdict").write_text(verdict(home / "client", repository.files))
