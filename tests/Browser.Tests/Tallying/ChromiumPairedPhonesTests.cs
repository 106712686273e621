namespace Actors.Browser.Tests.Tallying;

public sealed class ChromiumPairedPhonesTests() : PairedPhonesTests(isFirefox: false);
