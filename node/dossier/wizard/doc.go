// Package wizard implements wizards: they lead people through the catalogue by a few questions. It is pure.
//
// A [Check] tells whether one procedure fits a case, and which of its papers the case needs. A procedure without a
// written check gets one that is made from its own conditions and papers.
//
// An [Event] of life lists the procedures that a case needs, in order. Its [JointForm] asks the fields of all their
// forms, each fact once, and copies the answers into those forms.
//
// Both are advice: they forbid no application. The built-in guides were written by a language model from the built-in
// catalogue. A province replaces them by publishing the annex "guides".
package wizard
