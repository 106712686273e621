namespace Actors.Permits.Tests.Api;

[Collection(PermitCollection.Name)]
public sealed class StaffReplyTests(PermitApi api)
{
    [Theory]
    [InlineData("closed", "agent@drieets.gouv.fr", 0)]
    [InlineData("refused", "claire@mairie.example", 0)]
    [InlineData("without_continuation", "agent@idf.drieets.gouv.fr", 0)]
    [InlineData("received", "claire@mairie.example", 0)]
    [InlineData("initiated", "agent@deets.gouv.fr", 0)]
    [InlineData("closed", "agent@xdrieets.gouv.fr", 1)]
    public async Task LastMessage_RaisesAnAlertUnlessItIsFromStaff(string state, string sender, int alerts)
    {
        var dossier = new SampleDossier().WithNumber(710_000).WithState(state, api.Now.AddDays(-30));
        dossier.Json["ds_data"]!["instructeurs"] = new JsonArray("claire@mairie.example");
        dossier.Json["ds_data"]!["commentaires"] = JsonNode.Parse(
            $$"""[{"email":"{{sender}}","created_at":"{{api.Today.AddDays(-29):O}}T10:00:00Z"}]"""
        );

        await api.PutDossierAsync(dossier);

        var stored = await api.GetJsonAsync($"/api/dossiers/{dossier.Key}");
        using var deleted = await api.SendAsync(HttpMethod.Delete, $"/api/dossiers/{dossier.Key}");
        Assert.Equal(alerts, stored["alerts"]!.AsArray().Count);
    }
}
