using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests the actions that the platform and the modules declare, and the details of their events.</summary>
public sealed class AuditActionTests
{
    private static readonly Language s_french = Languages.Choose(["fr"]);

    private static readonly AuditAction[] s_actions =
    [
        .. AuditAction.ListDeclaredIn(typeof(PlatformAudit)),
        .. ApiModules.All.SelectMany(module => module.AuditActions),
    ];

    [Fact]
    public void EveryAction_HasItsOwnCodeAndAFrenchLabel() =>
        Assert.All(s_actions.GroupBy(action => action.Code), same =>
        {
            Assert.Matches(@"^[a-z]+\.[a-z]+(_[a-z]+)*$", same.Key);

            // Only WithConsoleName shares a label object, so a second one is a second declaration.
            var label = Assert.Single(same.Select(action => action.Label).Distinct());
            Assert.NotEqual(label.English, s_french.Translate(label));
        });

    [Fact]
    public void Details_WithWordsAndASubject_AreEnglishInTheApiAndTranslatedInTheConsole()
    {
        AuditSubject member = new("members", "7", "Free tickets");
        var details = TallyAuditWords.Emails(12) + ": " + member;

        var logged = details.ApplyTo(new(PlatformAudit.Other, "", "", "", "", "200"));
        var stored = ColumnTypes.FromJson<AuditPart[]>(ColumnTypes.ToJson(logged.Details));

        Assert.Equal("12 mails: 7 Free tickets", logged.About);
        Assert.Matches(
            @"^12\se-mails: 7 Free tickets$",
            string.Concat(stored.Select(part => part.Translate(s_french)))
        );
        Assert.Equal(member, Assert.Single(logged.Subjects));
    }

    [Theory]
    [InlineData("PATCH /api/alerts/{dossierId}/{code:int}", "PATCH /api/alerts/K-1/4", "alerts K-1, alerts 4")]
    [InlineData("GET /api/push/users/{id}", "GET /api/push/users/Ada Lee", "users Ada Lee")]
    [InlineData("GET /api/push/users/{id}", "GET /api/push/users/{id}", "")]
    [InlineData("GET /pointage/code/{code}", "GET /pointage/code/…", "")]
    public void ListSubjects_OfARequest_HasTheUnmaskedValuesOfItsRoute(string route, string request, string expected)
    {
        var caller = new Caller("1", "Ada", [], MethodAndPath: request) { Route = route };

        Assert.Equal(expected, string.Join(", ", caller.ListSubjects().Select(found => $"{found.Kind} {found.Id}")));
    }

    [Theory]
    [InlineData("/console/permits/K%2D1", "permits K-1")]
    [InlineData("/console/permits/import", "")]
    public void ListSubjects_OfAConsolePage_HasTheValuesOfItsRoute(string path, string expected)
    {
        var route = RouteSubjects.FindTemplate(["/console/permits/{dossierId}", "/console/permits/import"], path);
        var caller = new Caller("1", "Ada", [], MethodAndPath: path) { IsConsole = true, PageRoute = route };

        Assert.Equal(expected, string.Join(", ", caller.ListSubjects().Select(found => $"{found.Kind} {found.Id}")));
    }
}
