using static Actors.ApiKit.ImportReports;

namespace Actors.Printing.Tests.Api;

[Collection(PrintCollection.Name)]
public sealed class MemberImportTests(PrintApi shared)
{
    private readonly string _numberPrefix = $"M{Guid.NewGuid():N}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ImportMembers_WithSomeInvalidRows_StoresTheValidOnes()
    {
        await using var api = new ApiFactory();
        using var staff = api.CreateClientWithToken();
        using var visitor = api.CreateClient();
        using var file = HttpTestExtensions.CreateEncodedContent(
            "Nom;N° d’adhérent;N° étudiant\nLefèvre;1\u00a0001;\nRoy;1 001;5\nDurand;n/a;\nPetit;;5",
            "text/csv",
            "windows-1252"
        );
        using var response = await staff.PostAsync("/api/print/members/import".ToUri(), file, Cancellation);

        Assert.Equal(
            "2 new, 2 refused, line 3 duplicate, line 4 number_missing",
            await ReadImportSummaryAsync(response)
        );

        // The union number is kept, and a row-number column is not mistaken for it.
        foreach (
            var text in (string[])["Nom;N° adhérent;N° étudiant\nLefèvre;1001;077", "N°;Nom;N° étudiant\n1;Lefevre;77"]
        )
        {
            using var again = await staff.PostAsync(
                "/api/print/members/import".ToUri(),
                new StringContent(text),
                Cancellation
            );
            Assert.Equal("1 updated", await ReadImportSummaryAsync(again));
        }

        Assert.True(
            await visitor.GetFromJsonAsync<bool>("/print/is_union_member?surname=lefevre&number=1001&v=1", Cancellation)
        );
    }

    [Theory]
    [InlineData("Newcomer;#1;", "1 new, 1 refused, line 2 number_taken")]
    [InlineData("Newcomer;#9;#2", "1 new, 1 refused, line 2 number_taken")]
    [InlineData("Aubry;#1;#4", "1 new, 1 refused, line 2 number_taken")]
    [InlineData("Aubry;#1;#4\nNewcomer;#3;", "1 new, 2 refused, line 2 number_taken, line 3 number_taken")]
    [InlineData("Aubry;#1;#4\nBlanc;#3;#2", "1 new, 2 updated")]
    [InlineData("Newcomer;00#1;", "1 new, 1 refused, line 2 number_taken")]
    [InlineData("Newcomer;#9;#-2", "1 new, 1 refused, line 2 number_taken")]
    [InlineData("Newcomer;0#5;", "1 new, 1 refused, line 3 duplicate")]
    [InlineData("Aubry;0#1;#2", "1 new, 1 unchanged")]
    public async Task ImportMembers_WithAnotherMembersNumber_RefusesTheRowUnlessThatMemberGivesItUp(
        string rows,
        string expected
    )
    {
        using var first = await ImportAsync("Aubry;#1;#2\nBlanc;#3;#4");

        using var second = await ImportAsync($"{rows}\nCaron;#5;", "?suggestions=true");

        Assert.Equal(expected, await ReadImportSummaryAsync(second));
    }

    [Fact]
    public async Task ImportMembers_WithAChangedSurname_AsksFirst()
    {
        using var first = await ImportAsync("Aubry;#1;#2");

        using var unanswered = await ImportAsync("Aubrey;#1;#2");
        using var answered = await ImportAsync("Aubrey;#1;#2", "?answers=surname:same");

        await unanswered.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        Assert.Equal("1 updated", await ReadImportSummaryAsync(answered));
    }

    [Fact]
    public async Task ImportMembers_WithLeavers_BlocksAndRemovesThemOnlyOnRequest_AndLiftsItsOwnBlocks()
    {
        const string All = "Aubry;41;Payé\nBlanc;42;Payé\nCaron;43;Payé";
        const string Later = "Aubry;41;Payé\nBlanc;42;Annulé";
        await using var api = new ApiFactory();
        using var staff = api.CreateClientWithToken();
        using var limit = await staff.PutAsJsonAsync(
            "/api/print/member-limit",
            new { monthlySheets = 10 },
            Cancellation
        );

        Assert.Equal("3 new: 10 10 10", await ImportAndListLimitsAsync(All));
        Assert.Equal(
            "1 unchanged, 1 skipped, line 3 row_status, line 3 still_member: 10 10 10",
            await ImportAndListLimitsAsync(Later)
        );
        Assert.Equal(
            "1 unchanged, 1 blocked, line 3 row_status: 10 0 10",
            await ImportAndListLimitsAsync(Later, "leftOut:block")
        );
        Assert.Equal(
            "1 unchanged, 1 skipped, line 3 row_status: 10 0 0",
            await ImportAndListLimitsAsync(Later, "absent:block")
        );
        Assert.Equal("2 updated, 1 unchanged: 10 10 10", await ImportAndListLimitsAsync(All));

        // The right list takes back a wrong one, even after its members were blocked.
        Assert.Equal("2 new: 10 10 10 10 10", await ImportAndListLimitsAsync("Weber;51;Payé\nZola;52;Payé"));
        Assert.Equal("3 unchanged: 10 10 10 0 0", await ImportAndListLimitsAsync(All, "absent:block"));
        Assert.Equal("3 unchanged: 10 10 10 0 0", await ImportAndListLimitsAsync(All, "unused:remove&preview=true"));
        Assert.Equal("3 unchanged: 10 10 10", await ImportAndListLimitsAsync(All, "unused:remove"));

        async Task<string> ImportAndListLimitsAsync(string rows, string answers = "")
        {
            using var file = new StringContent($"Nom;N° adhérent;Statut\n{rows}");
            var path = $"/api/print/members/import?suggestions=true&answers={answers}";
            using var response = await staff.PostAsync(path.ToUri(), file, Cancellation);
            using var list = await staff.GetAsync("/api/print/members".ToUri(), Cancellation);
            var limits = (await list.ReadJsonAsync())["items"]!.AsArray().Select(member => member!["monthlySheets"]);
            return $"{await ReadImportSummaryAsync(response)}: {string.Join(' ', limits)}";
        }
    }

    [Fact]
    public async Task UndoImport_Repeated_RemovesItsMembersOnce()
    {
        using var imported = await ImportAsync("Aubry;#1;\nBlanc;#2;");
        var id = (string?)(await imported.ReadJsonAsync())["id"];
        using var list = await shared.AdminClient.GetAsync("/api/print/member-imports".ToUri(), Cancellation);
        Assert.Equal(id, (string?)(await list.ReadJsonAsync())["items"]![0]!["id"]);

        foreach (var expected in (int[])[2, 0])
        {
            var path = $"/api/print/member-imports/{id}/undo";
            using var undone = await shared.AdminClient.PostAsync(path.ToUri(), content: null, Cancellation);
            Assert.Equal(expected, (int?)(await undone.ReadJsonAsync())["count"]);
        }

        using var again = await ImportAsync("Aubry;#1;\nBlanc;#2;");
        Assert.Equal("2 new", await ReadImportSummaryAsync(again));
    }

    private async Task<HttpResponseMessage> ImportAsync(string rows, string query = "")
    {
        using var file = new StringContent(
            "surname;union_number;student_number\n" + rows.Replace("#", _numberPrefix, StringComparison.Ordinal)
        );
        return await shared.AdminClient.PostAsync($"/api/print/members/import{query}".ToUri(), file, Cancellation);
    }
}
