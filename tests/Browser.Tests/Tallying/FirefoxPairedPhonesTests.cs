namespace Actors.Browser.Tests.Tallying;

public sealed class FirefoxPairedPhonesTests() : PairedPhonesTests(isFirefox: true);
