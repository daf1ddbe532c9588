package view

// The tests stand outside the package, because officetest imports it. This is what they need from inside.
