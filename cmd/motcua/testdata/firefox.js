// The preferences of the tests' Firefox.

// It resolves no name and uses no proxy, so it reaches only the addresses that a test opens.
user_pref("network.dns.disabled", true);
user_pref("network.proxy.type", 0);
user_pref("network.trr.mode", 5);

// Nor does it try: no updates, telemetry, checks of the connection, safe browsing or remote settings.
user_pref("app.normandy.enabled", false);
user_pref("app.update.disabledForTesting", true);
user_pref("browser.newtabpage.enabled", false);
user_pref("browser.region.network.url", "");
user_pref("browser.safebrowsing.blockedURIs.enabled", false);
user_pref("browser.safebrowsing.downloads.enabled", false);
user_pref("browser.safebrowsing.malware.enabled", false);
user_pref("browser.safebrowsing.phishing.enabled", false);
user_pref("browser.safebrowsing.update.enabled", false);
user_pref("browser.search.update", false);
user_pref("browser.startup.page", 0);
user_pref("browser.topsites.contile.enabled", false);
user_pref("datareporting.healthreport.uploadEnabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("datareporting.usage.uploadEnabled", false);
user_pref("dom.push.connection.enabled", false);
user_pref("extensions.getAddons.cache.enabled", false);
user_pref("extensions.systemAddon.update.enabled", false);
user_pref("extensions.update.enabled", false);
user_pref("media.gmp-manager.updateEnabled", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("services.settings.server", "data:,#remote-settings-dummy/v1");
user_pref("toolkit.telemetry.unified", false);

// As on a phone, the pointer is coarse and scroll bars take no room. Nothing is animated.
user_pref("ui.allPointerCapabilities", 1);
user_pref("ui.primaryPointerCapabilities", 1);
user_pref("ui.useOverlayScrollbars", 1);
user_pref("ui.prefersReducedMotion", 1);

// A download goes to the folder that the test adds here, and is not opened.
user_pref("pdfjs.disabled", true);
user_pref("browser.download.alwaysOpenPanel", false);
user_pref("browser.download.folderList", 2);
