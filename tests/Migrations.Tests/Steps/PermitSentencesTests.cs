namespace Actors.Migrations.Tests;

public sealed class PermitSentencesTests
{
    [Theory]
    [InlineData("« Début » est « hier », qui n'est pas une date", """["FieldNotADate","Début","hier"]""")]
    [InlineData("champs a un élément qui n'est pas un objet", """["NotAnObject","champs[]"]""")]
    [InlineData("""["StateMissing"]""", """["StateMissing"]""")]
    public void ConvertFault_SentenceOrCode_ReturnsTheCode(string stored, string expected) =>
        Assert.Equal(expected, PermitSentences.ConvertFault(stored));

    [Theory]
    [InlineData("Kinto refuse la demande (400).", """["KintoRejected","400"]""")]
    [InlineData("No response from dossier/dossier:123-456789.", """["Unexpected","TimeoutException"]""")]
    [InlineData("The disk is full.", "The disk is full.")]
    public void ConvertRunError_AnyText_KeepsItsMeaningButNoDossierKey(string stored, string expected) =>
        Assert.Equal(expected, PermitSentences.ConvertRunError(stored));

    [Fact]
    public void Run_ClosedAlert_GetsItsReasonAndItsFilters()
    {
        using var database = new OldDatabase("1.0/150-permits");
        var alert = new JsonObject { ["closedBecause"] = "le dossier a été accepté", ["handledAt"] = OldDatabase.Now };
        database.Data.Execute(
            """
            INSERT INTO permit_alert (key, code, group_id, opened_at, closed, mail, record)
            VALUES ('123-1', 400, '75', 0, TRUE, 0, @record)
            """,
            new { record = alert.ToBytes() }
        );

        database.RunStep();

        var row = database.Data.Query("SELECT handled, record FROM permit_alert").Single();
        Assert.True(row.Get<bool>("handled"));
        Assert.Equal(6, (int?)row.Get<JsonObject>("record")["closeReason"]);
    }
}
