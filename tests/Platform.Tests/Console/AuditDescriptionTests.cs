using System.Text.RegularExpressions;
using Actors.Api.Auth;
using Actors.Api.StaffConsole.Administration;
using Actors.Platform.Tests.Auth;

namespace Actors.Platform.Tests.StaffConsole;

public sealed partial class AuditDescriptionTests
{
    private static readonly AuditDescriber s_describer = new(
        ApiModules.All,
        [new FakePersonalDataHandler("guest") { Title = LocalizableTexts.Verbatim("Invité") }]
    );

    [Theory]
    [InlineData("POST /print/is_union_member", "", "Imported members", "")]
    [InlineData("POST /api/campaigns/gala/mailing", "", "Sent tickets", "gala")]
    [InlineData("PUT /api/print/members/…/7/limit", "", "Set a member’s limit", "7")]
    [InlineData("GET /api/push/users/{id}", "", "Viewed notification recipients", "")]
    [InlineData("Revoke /console/tokens", "k1", "Revoked an API key", "k1")]
    [InlineData("Revoke /console/campaigns/gala/people", "t1", "Revoked a ticket", "t1")]
    [InlineData("guess permits", "", "Ran a public check that found no valid permit", "")]
    [InlineData("guess pins", "", "Entered a wrong password, key or code", "")]
    [InlineData("/console/team", "", "Used a console page", "")]
    [InlineData("GET /unknown", "", "Requested data", "")]
    [InlineData("", "", "Other action", "")]
    [InlineData("", "session U51zk: admin", "Other action", "")]
    [InlineData("", "reader 360fb648… Side entrance", "Other action", "Side entrance")]
    public void Describe_AStoredEntry_GivesItsPhraseAndSubject(string what, string about, string phrase, string subject)
    {
        var description = Describe(what, about);

        Assert.Equal("Zoé (desk)", description.Actor);
        Assert.Equal(phrase, s_describer.GetPhrase(what).English);
        Assert.Equal(subject, description.Subject);
    }

    [Theory]
    [InlineData("POST /api/campaigns/gala/delete")]
    [InlineData("PUT /api/campaigns/gala/readers/360fb648…")]
    [InlineData("GET /api/campaigns/gala/conflicts/open")]
    [InlineData("POST /api/organisation/mail-server/test")]
    public void FindPhrase_ForAnEntryOfARemovedRoute_StillFindsOne(string what) =>
        Assert.NotNull(s_describer.FindPhrase(what));

    [Theory]
    [InlineData("12 tickets", "12 billets")]
    [InlineData("gala reader 360fb648…", "gala lecteur 360fb648…")]
    [InlineData("passkey abcd1234 removed", "clé d’accès abcd1234 supprimée")]
    [InlineData("Free tickets", "Free tickets")]
    [InlineData("everyone", "Tout le monde")]
    [InlineData("2 × guest, 1 × guest-list", "2 × Invité, 1 × guest-list")]
    public void TranslateSubject_IntoFrench_UsesTheGlossaryAndKeepsNames(string stored, string shown) =>
        Assert.Equal(shown, s_describer.TranslateSubject(stored, Languages.Choose(["fr"])));

    [Fact]
    public void Describe_ASummaryRow_SeparatesTheCountFromTheSubject()
    {
        var description = Describe("ListMails", "150 more from 2026-01-01 10:00:00Z to 2026-01-01 10:01:00Z: gala");

        Assert.Equal(150, description.Repeats);
        Assert.Equal("gala", description.Subject);
    }

    [Fact]
    public void EveryWriteRouteThatNeedsAScope_HasAPhrase()
    {
        var routes = AccessTests
            .AccessRuleTable.Split('\n', StringSplitOptions.TrimEntries)
            .Select(row => row.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(row => row is [_, .., "POST" or "PUT" or "PATCH" or "DELETE", _])
            .Where(row => row[0] == "admin" || row[0].Contains('.', StringComparison.Ordinal))
            .Select(row => $"{row[^2]} {row[^1]}")
            .ToList();

        Assert.NotEmpty(routes);
        Assert.All(routes, route => Assert.NotNull(s_describer.FindPhrase(route)));
    }

    [Fact]
    public void EveryAuditedServiceMethod_HasAPhrase()
    {
        var named = AuditPhrases
            .Platform.Concat(ApiModules.All.SelectMany(module => module.AuditPhrases))
            .SelectMany(phrase => phrase.Patterns)
            .Select(pattern => pattern.Split(' ')[0])
            .ToHashSet(StringComparer.Ordinal);
        var actions = Directory
            .EnumerateFiles(Repository.PathOf("api"), "*Service*.cs", SearchOption.AllDirectories)
            .SelectMany(path => ListAuditedMethods(File.ReadAllText(path)))
            .ToList();

        Assert.NotEmpty(actions);
        Assert.All(actions, action => Assert.True(named.Contains(action), $"Add {action} to its module's phrases."));
    }

    private static AuditDescription Describe(string what, string about) =>
        s_describer.Describe(new AuditEntry(DateTimeOffset.UnixEpoch, "Zoé (desk) (k1)", "", what, about, "200"));

    /// <summary>Lists the public methods that are audited, directly or by a helper that passes on their name.</summary>
    private static IEnumerable<string> ListAuditedMethods(string source)
    {
        var members = MemberStart.Split(source).Skip(1).ToList();
        var calls = members
            .Where(member => member.Contains("[CallerMemberName]", StringComparison.Ordinal))
            .Select(member => $" {GetName(member)}Async(")
            .Append("actions.Run")
            .Append("audit.AddAccessAsync(")
            .Append(".RecordReadAsync(")
            .ToList();
        return members
            .Where(member => member.StartsWith("public ", StringComparison.Ordinal))
            .Where(member => calls.Exists(call => member.Contains(call, StringComparison.Ordinal)))
            .Select(GetName);
    }

    private static string GetName(string member) => MethodName.Match(member).Groups["name"].Value;

    [GeneratedRegex(@"\n    (?=public |private |internal )", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex MemberStart { get; }

    [GeneratedRegex(@"(?<name>\w+)Async(?:<\w+>)?\(", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex MethodName { get; }
}
