namespace Actors.Platform.Tests.Stores;

public sealed class SecretCipherTests
{
    private readonly SecretCipher _cipher = new(new byte[SecretCipher.KeyBytes]);

    [Fact]
    public void Protect_TheSameSecretTwice_GivesDifferentTextsThatDecryptToIt()
    {
        var first = _cipher.Protect("purpose", "Zoé");
        var second = _cipher.Protect("purpose", "Zoé");

        Assert.NotEqual(first, second);
        Assert.All([first, second], stored => Assert.Equal("Zoé", _cipher.Unprotect("purpose", stored)));
    }

    [Fact]
    public void Unprotect_WithAnotherPurposeOrNoKeyOrATruncatedValue_Throws()
    {
        var stored = _cipher.Protect("purpose", "a secret");

        Assert.Throws<InvalidDataException>(() => _cipher.Unprotect("other", stored));
        Assert.Throws<InvalidDataException>(() => _cipher.Unprotect("purpose", stored[..^4]));
        Assert.Throws<InvalidDataException>(() => _cipher.Unprotect("purpose", SecretCipher.Prefix));
        Assert.Throws<DependencyUnavailableException>(() => SecretCipher.None.Unprotect("purpose", stored));
    }
}
