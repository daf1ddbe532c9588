"""Prints pyHanko's verdict on each signature of a PDF, as JSON: validate.py ROOT FILE NOW. It fetches nothing."""
import datetime
import json
import sys

from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.general import load_cert_from_pemder
from pyhanko.sign.validation import validate_pdf_signature
from pyhanko_certvalidator import ValidationContext

root, path, now = sys.argv[1:]
trust = ValidationContext(trust_roots=[load_cert_from_pemder(root)], moment=datetime.datetime.fromisoformat(now))

verdicts = []
with open(path, "rb") as file:
    for signature in PdfFileReader(file, strict=True).embedded_signatures:
        status = validate_pdf_signature(signature, trust, trust)
        stamp = status.timestamp_validity
        verdicts.append({
            "signer": status.signing_cert.subject.native["common_name"],
            "format": signature.sig_object["/SubFilter"],
            "valid": status.bottom_line,
            "stamped": bool(stamp and stamp.intact and stamp.valid and stamp.trusted),
            "summary": status.summary(),
        })
print(json.dumps(verdicts))
