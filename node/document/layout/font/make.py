"""Cuts the three faces out of Liberation Serif 2.1.5: python3 make.py FOLDER_OF_LIBERATION. Needs fontTools.

The licence reserves the name Liberation, so the cut faces bear another.
"""
import sys
from fontTools import subset
from fontTools.ttLib import TTFont

KEPT = "20-7e,a1-ac,ae-24f,2b9-2bc,300-323,384-3ce,400-45f,1e00-1eff,2010-2030,20ab-20ac,2116,2122,2190-2193,2212,2248,2260-2265,25a1"

for face in ("Regular", "Bold", "Italic"):
    font = TTFont(f"{sys.argv[1]}/LiberationSerif-{face}.ttf", recalcTimestamp=False)
    options = subset.Options(hinting=False, layout_features=[], name_IDs=[0, 1, 2, 4, 5, 6, 13, 14])
    options.drop_tables += ["kern", "FFTM"]
    cutter = subset.Subsetter(options)
    cutter.populate(unicodes=subset.parse_unicodes(KEPT))
    cutter.subset(font)
    for name in font["name"].names:
        if name.nameID in (1, 4, 6):
            name.string = name.toUnicode().replace("Liberation", "Motcua")
    font.save(f"{face.lower()}.ttf")
