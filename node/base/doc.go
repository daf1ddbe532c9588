// Package base holds what every area needs, and what knows nothing of dossiers.
//
// # Packages
//
// Begin with i18n: every text that people read is in its folder words.
//
//   - i18n: translations, and how dates, numbers and money are written.
//   - clock: trusted time.
//   - codelist: provinces, communes, ethnic groups and countries.
//   - officematch: to which office a row of an imported table belongs.
//   - httpclient, loosejson, probe: requests to outside systems, their JSON, and checks of the connection.
//   - workpool: limits heavy work on files.
//   - formtoken: dates the tokens of forms.
//   - atom, cache, sorting: generics that are cheap to compile.
package base
