"""Signs pkcs7.pdf anew with OpenSSL and SHA-1, enclosing the signer's certificate alone. The keys are thrown away."""
import re, subprocess, tempfile

with tempfile.TemporaryDirectory() as keys:
    def openssl(*args, data=None):
        return subprocess.run(["openssl", *args], input=data, capture_output=True, check=True).stdout

    new = "req -x509 -newkey rsa:2048 -nodes -utf8 -days 36500".split()
    openssl(*new, "-subj", "/CN=CA thử nghiệm SHA-1", "-keyout", keys + "/ca", "-out", "sha1-root.pem")
    openssl(*new, "-subj", "/CN=Cơ quan thử nghiệm", "-keyout", keys + "/key", "-out", keys + "/own",
            "-CA", "sha1-root.pem", "-CAkey", keys + "/ca", "-addext", "basicConstraints=CA:FALSE",
            "-addext", "authorityInfoAccess=caIssuers;URI:http://ca.example/ca.crt")
    file = open("pkcs7.pdf", "rb").read()
    start, end = map(int, re.search(rb"/ByteRange\s*\[\s*0+\s+(\d+)\s+(\d+)", file).groups())
    cms = openssl(*"cms -sign -binary -md sha1 -outform DER -nosmimecap".split(), "-signer", keys + "/own",
                  "-inkey", keys + "/key", data=file[:start] + file[end:])
    gap = cms.hex().encode().ljust(end - start - 2, b"0")
    open("sha1.pdf", "wb").write(file[:start + 1] + gap + file[end - 1:])
