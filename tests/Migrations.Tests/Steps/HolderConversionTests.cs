namespace Actors.Migrations.Tests;

public sealed class HolderConversionTests
{
    [Theory]
    [InlineData("""[{"key":"email","value":" a@x.org "}]""", """[{"key":"email","value":"b@x.org"}]""", "a@x.org")]
    [InlineData("""[{"key":"email","value":" "}]""", """[{"key":"E-Mail","value":"b@x.org"}]""", "b@x.org")]
    [InlineData("""[{"key":"MEL","value":"a@x.org"},{"key":"Courriel","value":"b@x.org"}]""", "[]", "b@x.org")]
    [InlineData("""[{"key":"email","value":"invalid"}]""", "[]", "invalid")]
    [InlineData("""[{"key":"mail","value":"yes"},{"key":"manager","value":"a@x.org"}]""", "[]", null)]
    [InlineData("damaged", "[]", null)]
    public void Run_ATicket_StoresItsHoldersBestAddress(string metadata, string data, string? address)
    {
        using var old = new OldDatabase("2.1/tallying-013-holders");
        old.Data.Execute(
            """
            INSERT INTO tally_certificate (certificate, campaign, change, code, version, revoked, data, metadata, qr_text)
            VALUES (@id, 'gala', 1, '', 1, FALSE, @data, @metadata, '')
            """,
            new
            {
                id = Guid.NewGuid(),
                data,
                metadata,
            }
        );

        old.RunStep();

        Assert.Equal(address, old.Data.Scalar<string?>("SELECT holder_email FROM tally_certificate"));
    }
}
