"""Writes one picture in many encodings. Printed correctly, it is upright and white, with a black top left quarter."""
import subprocess

from PIL import Image, ImageOps

picture = Image.new("L", (32, 48), "white")
picture.paste("black", (0, 0, 16, 24))

turns = [Image.FLIP_LEFT_RIGHT, Image.ROTATE_180, Image.FLIP_TOP_BOTTOM, Image.TRANSPOSE, Image.ROTATE_90,
         Image.TRANSVERSE, Image.ROTATE_270]
for orientation, turn in enumerate(turns, start=2):
    exif = Image.Exif()
    exif[0x0112] = orientation
    exif[0x8825] = {0x12: "secret-place"}  # A GPS tag.
    picture.transpose(turn).convert("RGB").save(f"orientation-{orientation}.jpg", exif=exif)
picture.transpose(turn).save("orientation-8.png", exif=exif)

picture.convert("RGB").save("progressive.jpg", progressive=True)
picture.convert("CMYK").save("cmyk.jpg")
picture.save("gray.jpg")
picture.convert("1").save("1-bit.png")
transparent = Image.new("RGBA", picture.size, "black")
transparent.putalpha(ImageOps.invert(picture))
transparent.save("alpha.png")
transparent.quantize(2).save("palette.png")
subprocess.run(["vips", "colourspace", "alpha.png", "16-bit.png[strip]", "rgb16"], check=True)
subprocess.run(["vips", "copy", "alpha.png", "interlaced.png[strip,interlace]"], check=True)
