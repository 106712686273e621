using Actors.Api.Operations;
using Actors.Api.StaffConsole.Administration;
using Actors.Operations;

namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class FindingNotesTests(ConsoleHost host)
{
    [Fact]
    public async Task Render_FindingsWithPaths_LinksToAnEventAndShowsAFolder()
    {
        const string EventPage = "/console/campaigns/gala/readers";
        var message = Translatable("All is well.");
        Finding[] findings =
        [
            Findings.Create(TallyingSubjects.Readers, FindingLevel.Warning, message, detail: EventPage),
            Findings.Create(StatusSubjects.Storage, FindingLevel.Warning, message, detail: "/var/data"),
        ];

        await using var page = await host.RenderAsync<FindingNotes>(notes => notes.Add(x => x.Findings, findings));

        Assert.Equal(["View event"], page.GetTexts($".note a[href='{EventPage}']"));
        Assert.Equal(["/var/data"], page.GetTexts(".note small"));
    }
}
