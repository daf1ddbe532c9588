"""Makes the files in this folder with pyHanko, which shares no code with ours. The keys are thrown away."""
import datetime, io
from asn1crypto import keys, x509 as asn1
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization as ser
from cryptography.hazmat.primitives.asymmetric import rsa
from pyhanko.pdf_utils import generic, writer
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign import fields, signers, timestamps
from pyhanko_certvalidator.registry import SimpleCertificateStore


def issue(name, extension, by=None):
    key, name = rsa.generate_private_key(65537, 2048), x509.Name([x509.NameAttribute(x509.OID_COMMON_NAME, name)])
    b = x509.CertificateBuilder(by[0].subject if by else name, name, key.public_key(), x509.random_serial_number(),
                                datetime.datetime(2020, 1, 1), datetime.datetime(2120, 1, 1))
    return b.add_extension(extension, True).sign(by[1] if by else key, hashes.SHA256()), key


def load(pair):
    key = pair[1].private_bytes(ser.Encoding.DER, ser.PrivateFormat.PKCS8, ser.NoEncryption())
    return asn1.Certificate.load(pair[0].public_bytes(ser.Encoding.DER)), keys.PrivateKeyInfo.load(key)


root = issue("Gốc thử nghiệm", x509.BasicConstraints(True, None))
middle = issue("CA trung gian", x509.BasicConstraints(True, None), root)
own = load(issue("Công ty thử nghiệm", x509.BasicConstraints(False, None), middle))
stamps = timestamps.DummyTimeStamper(*load(issue("TSA", x509.ExtendedKeyUsage([x509.OID_TIME_STAMPING]), root)))


def blank(*names):
    w, out = writer.PdfFileWriter(), io.BytesIO()
    content = w.add_object(generic.StreamObject(stream_data=b"50 700 200 50 re S"))
    resources = w.add_object(generic.DictionaryObject({generic.pdf_name("/ProcSet"): generic.ArrayObject()}),
                             obj_stream=w.prepare_object_stream())
    w.insert_page(writer.PageObject(content, (0, 0, 595, 842), resources))
    for i, name in enumerate(names):
        fields.append_signature_field(w, fields.SigFieldSpec(name, box=(50, 100 * i, 250, 100 * i + 60)))
    w.write(out)
    return out


def sign(file, field="a", pss=False, stamper=None, **meta):
    signer = signers.SimpleSigner(*own, SimpleCertificateStore.from_certs([load(middle)[0]]), prefer_pss=pss)
    return signers.sign_pdf(IncrementalPdfFileWriter(file), signers.PdfSignatureMetadata(field, **meta), signer, stamper)


two = sign(sign(blank("a", "b"), stamper=stamps, subfilter=fields.SigSeedSubFilter.PADES), "b")
for name, file in {
    "root.pem": io.BytesIO(root[0].public_bytes(ser.Encoding.PEM)),
    "blank.pdf": blank(),
    "pkcs7.pdf": sign(blank()),
    "pss-sha512.pdf": sign(blank(), pss=True, md_algorithm="sha512"),
    "certified.pdf": sign(blank(), certify=True, docmdp_permissions=fields.MDPPerm.NO_CHANGES),
    "two-fields-and-stamp.pdf": signers.PdfTimeStamper(stamps).timestamp_pdf(IncrementalPdfFileWriter(two), "sha256"),
}.items():
    open(name, "wb").write(file.getvalue())
