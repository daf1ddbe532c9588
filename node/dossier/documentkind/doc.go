// Package documentkind classifies supporting documents, by the catalogue's annex "papers". It is pure.
//
// Procedures name the same paper, and ask for the same fact, in many wordings. The annex says
//
//   - which names mean one [Kind] of paper, and how long it is valid: see [Name.Fit];
//   - which fields of forms ask for the same fact: see [Topic];
//   - which papers somebody needs who files for another: see [Relation].
//
// It judges by names alone and reads no file. So a fit is a proposal: the applicant confirms it and the desk checks
// it.
package documentkind
