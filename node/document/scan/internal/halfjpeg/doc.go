// Package halfjpeg decodes a JPEG (ITU-T T.81) at half its width and height. Each sample is the mean of four, worked
// out from the coefficients without making those four. Package image/jpeg cannot do that.
//
// It takes only what scanners and cameras write: one sequential scan, in grey or YCbCr, without any fault. It declines
// all else, and leaves it to image/jpeg to read that or to say what is wrong with it.
package halfjpeg
