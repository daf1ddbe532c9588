// Package search implements full-text search: it finds procedures by the words that people use. It is pure.
//
// # How a question is read
//
// Words that the catalogue does not know are repaired: keys left over from Telex or VNI, a wrong letter, a missing
// space. Then the longest phrases of the [Words] are looked up. "khai sanh", "mới đẻ" and "newborn" all stand for the
// term "khai sinh", and "tôi muốn" stands for nothing. Marks count where they were typed: "sơ đồ" is not "sổ đỏ", and
// "so do" may be. What is left counts as syllables and pairs of syllables.
//
// # How it is ranked
//
// The names and sayings of a procedure are its lines, and are read in the same way. So a term also finds procedures
// for which nobody has written a saying. A procedure scores for each feature that it shares with the question, a rare
// one more (the inverse document frequency of BM25). It scores again for the line that the question covers best: this
// puts "đăng ký khai sinh" before "đăng ký lại khai sinh". No word has to match.
//
// A card adds its short name and other names as lines, its sentence as a weak text, and a small bonus if it is among
// the most used. Listed entries are ranked like procedures.
//
// The entries that only the province's list has are many and seldom sought, so they score a little less. Their sayings
// come from package summary, unless the [Words] have some.
//
// Before any score counts the name: first comes an entry whose name is the question, then those whose names hold its
// words in a row. A short question that says just what a saying says ranks with these.
//
// The papers that a procedure asks for give no features. They would mislead: a marriage asks for a divorce judgment.
// But a procedure that holds every word of a question, in its papers or elsewhere, is listed behind the others, unless
// the question just names another authority's matter.
//
// # What is no procedure
//
// A procedure fits if it shares a subject with the question, or much of its words. Where none fits, or a [Matter] of
// another authority scores higher than all, the [Result] says so. A question about the portal itself has a [Topic].
// Where the first three fit only weakly, they are listed all the same, and the result is marked as unsure.
// It is marked as clear where the first hit leaves no doubt.
//
// The built-in words were written by a language model. A province replaces them by publishing the annex "words".
package search
