using static Actors.ApiKit.ImportReports;

namespace Actors.Printing.Tests.Api;

public sealed class MemberImportTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ImportMembers_WithSomeInvalidRows_StoresTheValidOnes()
    {
        await using var api = new ApiFactory();
        using var staff = api.CreateClientWithToken();
        using var visitor = api.CreateClient();
        using var file = HttpTestExtensions.CreateEncodedContent(
            "Nom;N° d’adhérent;N° étudiant\nLefèvre;1\u00a0001;\nRoy;1 001;5\nDurand;;\nPetit;;5",
            "text/csv",
            "windows-1252"
        );
        using var response = await staff.PostAsync("/api/print/members/import".ToUri(), file, Cancellation);

        Assert.Equal(
            "2 accepted, 2 refused, line 3 duplicate, line 4 number_missing",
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
            Assert.Equal("1 accepted", await ReadImportSummaryAsync(again));
        }

        Assert.True(
            await visitor.GetFromJsonAsync<bool>("/print/is_union_member?surname=lefevre&number=1001&v=1", Cancellation)
        );
    }
}
