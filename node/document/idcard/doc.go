// Package idcard reads identity cards: the QR code of a Vietnamese card, as a scanner types it. It is pure.
//
// The code is plain text without a signature: it saves typing and proves nothing. Its parts are
//
//	number | former number | name | birth | sex | address | day of issue
//
// Dates are ddMMyyyy; a birth may also be MMyyyy or yyyy. Some cards leave out the former number, and some add parts
// at the end.
//
// A scanner acts as a keyboard, and many type Vietnamese badly. [Read] corrects what it can without guessing: the
// scanner's prefix and line end, another sign for the bar, Caps Lock, decomposed letters, and UTF-8 typed in a Windows
// code page. It guesses no lost letter: see [Card.Garbled].
package idcard
