package storybook_test

import (
	"testing"

	"motcua/replication/testrun"
)

func TestMain(m *testing.M) { testrun.RunQuick(m) }
