package province_test

type casesRecord struct{}

func casesTheme() theme {
	return theme{laws: []law{{name: "the pages open", check: func(t *turn) {
		for _, code := range t.running() {
			t.desk(code, head).get("/desk").shows()
			t.desk(code, clerk).get("/desk/counter").shows()
			t.portal(code, t.persons[0]).get("/dossiers").shows()
		}
	}}}}
}
