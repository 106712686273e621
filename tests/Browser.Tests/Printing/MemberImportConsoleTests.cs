using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class MemberImportConsoleTests
{
    [Fact]
    public async Task ImportMembers_InRussian_FindsTheUnionCardAndHasNoEnglish()
    {
        await using var api = await TestApi.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(
            api.BaseAddress,
            "/console/print/members/import",
            locale: "ru-RU"
        );
        await desk.ChooseFileAsync(
            "список.csv",
            Encoding.UTF8.GetBytes("№;Фамилия;Группа;Номер профбилета\n1;Чайковский;101;7730001\n2;Глинка;102;")
        );

        await Expect(desk.Row("ЧАЙКОВСКИЙ").Last).ToContainTextAsync("7730001");
        Assert.DoesNotMatch(@"[A-Za-z]{2,} [a-z]{2,}", await desk.MainContent.InnerTextAsync());
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-member-import-ru");
    }

    [Fact]
    public async Task ImportMembers_FromACyrillicFile_LetsThemPrint()
    {
        await using var api = await TestApi.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(
            api.BaseAddress,
            "/console/print/members/import",
            locale: "fr-FR"
        );
        await desk.ChooseFileAsync(
            "members.csv",
            CodePagesEncodingProvider.Instance.GetEncoding(1251)!.GetBytes("Фамилия;Номер\nЧайковский;7730001\nГлинка;")
        );
        await Expect(desk.MainContent).ToContainTextAsync("Actors a deviné windows-1251");
        await desk.Field("Jeu de caractères").SelectOptionAsync("windows-1253");
        await Expect(desk.MainContent).Not.ToContainTextAsync("ГЛИНКА");
        await desk.Field("Jeu de caractères").SelectOptionAsync("windows-1251");
        await Expect(desk.Row("ГЛИНКА")).ToContainTextAsync("Il faut un numéro");
        await desk.ClickAsync("Importer");

        await Expect(desk.MainContent).ToContainTextAsync("L’import est terminé.");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-member-import");
        using var client = api.CreateClient(admin: false);
        Assert.True(
            await client.GetFromJsonAsync<bool>(
                "/print/is_union_member?surname=Чайковский&number=7730001&v=1",
                TestContext.Current.CancellationToken
            )
        );
    }
}
