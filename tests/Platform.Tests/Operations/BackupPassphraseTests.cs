namespace Actors.Platform.Tests.Operations;

public sealed class BackupPassphraseTests
{
    /// <summary>An OpenPGP message with the passphrase "right".</summary>
    private static readonly byte[] s_message = Convert.FromBase64String(
        "jA0ECQMIW3eyhWuWJ7YA0joBExHVLXgAvwVKFLB8YWvG4Ea73pUe18oPvpdOCL6LrTGkidy7y56029y4kcHPRf2rxooCOo6SOaKp"
    );

    [Theory]
    [InlineData("wrong 6452")]
    [InlineData("wrong 9112")]
    [InlineData("wrong 174597")]
    public void Passphrase_WrongButPassesTheCheckOfTheKey_IsReportedAsWrong(string passphrase)
    {
        using var input = new MemoryStream(s_message);

        var refusal = Assert.Throws<InvalidDataException>(() =>
            BackupArchive.Verify(input, passphrase, TestContext.Current.CancellationToken)
        );

        Assert.Contains("does not match the passphrase", refusal.Message, StringComparison.Ordinal);
        Assert.True(BackupPassphrase.IsMissingOrWrong(s_message, passphrase));
        Assert.False(BackupPassphrase.IsMissingOrWrong(s_message, "right"));
    }

    [Fact]
    public void Verify_UnknownPacketVersion_IsReportedAsDamaged()
    {
        using var input = new MemoryStream([.. s_message[..2], 99, .. s_message[3..]]);

        var refusal = Assert.Throws<InvalidDataException>(() =>
            BackupArchive.Verify(input, "right", TestContext.Current.CancellationToken)
        );

        Assert.Contains("damaged", refusal.Message, StringComparison.Ordinal);
    }
}
