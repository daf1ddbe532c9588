package province_test

type peopleRecord struct{}

func peopleTheme() theme { return theme{} }
