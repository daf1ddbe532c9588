# Makes the files beside it with Pillow and libtiff. Page 1 is black at its upper left, page 2 at its upper right.
from PIL import Image

def pages(mode):
    out = [Image.new("L", (64, 96), 255) for _ in range(2)]
    out[0].paste(0, (0, 0, 32, 48))
    out[1].paste(0, (32, 0, 64, 48))
    return [p.convert(mode) for p in out]

for name, mode, packing in [
    ("fax.tif", "1", "group4"), ("lzw.tif", "RGB", "tiff_lzw"), ("deflate.tif", "L", "tiff_adobe_deflate"),
    ("jpeg.tif", "YCbCr", "jpeg"), ("jpeg-rgb.tif", "RGB", "jpeg"), ("fax.pdf", "1", None), ("jpeg.pdf", "RGB", None),
]:
    first, second = pages(mode)
    first.save(name, save_all=True, append_images=[second], compression=packing, dpi=(200, 200), strip_size=6144)
