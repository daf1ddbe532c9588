#!/usr/bin/env python3
"""Keeps a register of the births at a motcua node, and writes their results. See ../manual/integration/api.md.

usage: MOTCUA_API=http://127.0.0.1:8613/api/v1 MOTCUA_KEY=motcua_... birth_register.py REGISTER.db
Run it as often as you like, and kill it whenever you like: nothing is done twice."""
import html, io, json, os, sqlite3, sys, urllib.error, urllib.request, zipfile


def call(path, body=None, once=""):
    """GETs, or POSTs a file or JSON. `once` names an action, so that the node knows a repeat."""
    kind = "application/octet-stream"
    if isinstance(body, dict):
        body, kind = json.dumps(body).encode(), "application/json"
    headers = {"Authorization": "Bearer " + os.environ["MOTCUA_KEY"], "Idempotency-Key": once, "Content-Type": kind}
    request = urllib.request.Request(os.environ["MOTCUA_API"] + path, body, headers)
    with urllib.request.urlopen(request, timeout=60) as r:
        return json.load(r)


def waiting():
    """Yields the birth registrations that wait for something which this key may do."""
    cursor = ""
    while cursor is not None:
        page = call("/dossiers?list=work&actionable=true&procedure=1.001193&cursor=" + cursor)
        yield from page["items"]
        cursor = page.get("next_cursor")


def document(*lines):
    """Makes an OpenDocument text. The same lines give the same bytes."""
    kind, ns, out = "application/vnd.oasis.opendocument.text", "urn:oasis:names:tc:opendocument:xmlns", io.BytesIO()
    text = "".join(f"<t:p>{html.escape(line)}</t:p>" for line in lines)
    with zipfile.ZipFile(out, "w") as z:
        z.writestr(zipfile.ZipInfo("mimetype"), kind)
        z.writestr(zipfile.ZipInfo("content.xml"), f'<o:document-content xmlns:o="{ns}:office:1.0" '
                   f'xmlns:t="{ns}:text:1.0"><o:body><o:text>{text}</o:text></o:body></o:document-content>')
        z.writestr(zipfile.ZipInfo("META-INF/manifest.xml"), f'<m:manifest xmlns:m="{ns}:manifest:1.0">'
                   f'<m:file-entry m:full-path="/" m:media-type="{kind}"/>'
                   '<m:file-entry m:full-path="content.xml" m:media-type="text/xml"/></m:manifest>')
    return out.getvalue()


def hold(db, d):
    """Returns the birth and its number in the register, if it can have one. A supplement may have changed it."""
    form, asked = d.get("answers", {}), [("child", "name"), ("child", "born"), ("mother", "name")]
    birth = [form.get(who, {}).get(what) or form.get(f"{who}_{what}") for who, what in asked]  # 2019 has no groups
    row = [*birth, d["id"]]
    db.execute("INSERT OR IGNORE INTO births (child, born, mother, dossier) VALUES (?, ?, ?, ?)", row)
    db.execute("UPDATE OR IGNORE births SET (child, born, mother) = (?, ?, ?) WHERE dossier = ?", row)
    held = db.execute("SELECT max(number) FROM births WHERE (child, born, mother, dossier) = (?, ?, ?, ?)", row)
    return birth, held.fetchone()[0]


def work(db, at):
    """Checks a dossier against the register, and decides it if the key has a signatory's mandate."""
    birth, number = hold(db, d := call(at))
    if "report" in d["allowed"]:  # another office has received it, and returns the result
        return call(at + "/report", {}, at + "report")["status"]
    if not number:
        return "left to an officer: " + ("the register has this child" if all(birth) else "the key sees no whole form")
    if "step" in d["allowed"]:
        call(at + "/step", {"step": d["step"], "note": f"Đã đối chiếu sổ, giữ số {number}."}, at + d["step"])
        d = call(at)
    if "decide" not in d["allowed"]:
        return "checked; it waits for a signatory"
    sent = call("/files", document(f"GIẤY KHAI SINH số {number}", *map("{}: {}".format, ("Tên", "Sinh", "Mẹ"), birth)))
    result = {"upload": sent["upload"], "name": f"khai-sinh-{number}.odt"}
    call(at + "/decide", {"step": d["step"], "outcome": "approved", "result": result}, at + d["step"])
    return f"approved as number {number}" + (", " + work(db, at) if "root" in d else "")


def main(path):
    db = sqlite3.connect(path, isolation_level=None)  # every statement is committed at once
    db.execute("""CREATE TABLE IF NOT EXISTS births (
        number INTEGER PRIMARY KEY, dossier TEXT UNIQUE, code TEXT, registered TEXT,
        child TEXT NOT NULL, born TEXT NOT NULL, mother TEXT NOT NULL, UNIQUE (child, born, mother))""")
    for item in list(waiting()):
        try:
            print(item["code"], work(db, "/dossiers/" + item["id"]))
        except urllib.error.HTTPError as problem:  # an officer may have been faster
            print(item["code"], json.load(problem)["detail"], file=sys.stderr)
    # A birth is registered once the node has the approval, whoever gave it. Else its number is only held.
    for (id,) in db.execute("SELECT dossier FROM births WHERE registered IS NULL").fetchall():
        d = call("/dossiers/" + id)
        if hold(db, d)[1] and d.get("outcome") == "approved":
            db.execute("UPDATE births SET code = ?, registered = ? WHERE dossier = ?", [d["code"], d["decided"], id])
        elif d.get("outcome") == "rejected" or d["status"] == "stopped":
            db.execute("DELETE FROM births WHERE dossier = ?", [id])


if __name__ == "__main__":
    if len(sys.argv) != 2 or not {"MOTCUA_API", "MOTCUA_KEY"} <= os.environ.keys():
        sys.exit(__doc__)
    try:
        main(sys.argv[1])
    except urllib.error.HTTPError as problem:
        sys.exit(f"{problem}: {problem.read(500).decode(errors='replace')}")
    except OSError as problem:
        sys.exit(f"the node does not answer; check MOTCUA_API: {problem}")
