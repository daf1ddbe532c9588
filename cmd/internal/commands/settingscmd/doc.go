// Package settingscmd has the commands that show and publish the settings which all offices share: motcua settings.
package settingscmd
