using System.Reflection;
using Actors.Api.Auth;
using Microsoft.AspNetCore.Routing;
using Mono.Cecil;

namespace Actors.Platform.Tests.Architecture;

/// <summary>
/// Checks that staff actions neither omit nor bypass the guard. <c>AccessTests</c> checks that the scopes are right.
/// </summary>
public sealed class GuardTests(CallGraph graph, TallyApi api) : IClassFixture<CallGraph>, IClassFixture<TallyApi>
{
    /// <summary>The actions of refusals and floods, which any route can reach.</summary>
    private static readonly string[] s_generalActions =
    [
        PlatformAudit.Other.Code,
        PlatformAudit.RequestData.Code,
        PlatformAudit.SendRequest.Code,
        PlatformAudit.UsePage.Code,
    ];

    [Fact]
    public void ServiceMethod_ThatTakesACallerOrServesAPage_ReachesTheGuard()
    {
        string[] exceptions =
        [
            // The caller is a reader, which has no scopes.
            "BadgePrinterService.ReprintBadgeAsync",
            "ReaderSearchService.SearchOnReaderAsync",
            "WalkInService.IssueAsync",
            "WalkInService.RenewOnReaderAsync",
            // These concern the caller's own account or credential.
            "AccessExpiryService.EnsurePermanentAsync",
            "AccessExpiryService.GetOriginAsync",
            "AccessExpiryService.HasPermanentScopeAsync",
            "AccessExpiryService.IsTemporaryAsync",
            "BackupActions.HasJustSignedInAsync",
            "OwnAccountService.FindAsync",
            "OwnAccountService.ListPasskeysAsync",
            "OwnAccountService.RemovePasskeyAsync",
            "OwnAccountService.RenamePasskeyAsync",
            "SampleMailService.GetOwnAddressAsync",
            "SessionService.EndOutdatedAsync",
            "SessionService.EndOwnAsync",
            "SessionService.HasTimedOutAsync",
            "SessionService.ListOwnAsync",
            "SessionService.SignInAsync",
            // All staff may call these. They reveal nothing personal, or filter by the caller's scopes.
            "CampaignService.ExistsAsync",
            "DataLossService.FindUnconfirmedAsync",
            "EventOverviewService.IsAnyRunningAsync",
            "ProxyCheckService.CheckAsync",
            "SetupChecklist.ListAsync",
            "TodayService.ListFindings",
            // These continue a call that has passed the guard.
            "MeetingService.GetAsync",
            "SetupChecklist.MarkModulesSeenAsync",
            "TeamService.DeactivateForErasureAsync",
            "TicketFileService.WritePdfAsync",
            "TokenService.FindInactiveIdsAsync",
            "TokenService.ListCreatedByAsync",
        ];
        var calledByPages = graph.Methods.Where(IsInConsole).SelectMany(graph.GetCalls).ToHashSet();

        var unguarded =
            from method in graph.Methods
            where method is { IsPrivate: false, IsStatic: false } && IsService(method.DeclaringType)
            where TakesCaller(method) || (calledByPages.Contains(method) && IsAsync(method))
            where !graph.GetReachable(method).Any(IsGuard)
            select GetName(method);

        AssertOnly(exceptions, unguarded);
    }

    [Fact]
    public void Route_ThatNeedsAScope_ReachesTheGuard()
    {
        string[] exceptions =
        [
            // It shows example data, and has no service.
            "GET /api/mails/{template}/preview.txt",
        ];

        var unguarded = ListScopedRoutes().Where(route => !route.Calls.Any(IsGuard));

        AssertOnly(exceptions, unguarded.Select(route => route.Name));
    }

    [Fact]
    public void GuardedRoute_ThatMayChangeSomething_RunsAnAuditedAction()
    {
        string[] exceptions =
        [
            // These are reads whose input is in the body.
            "POST /api/campaigns/{slug}/desk/search",
            "POST /api/campaigns/{slug}/import/refused.xlsx",
            "POST /api/campaigns/{slug}/mailing/preview",
            "POST /api/campaigns/{slug}/messages/preview",
            "POST /api/campaigns/{slug}/move/preview",
            "POST /api/campaigns/{slug}/shop/preview",
            "POST /api/campaigns/{slug}/sign-up/preview",
            "POST /api/permits/renew/preview",
            "POST /api/print/members/import/refused.xlsx",
            "POST /api/privacy/erasures/status",
            "POST /api/privacy/search",
            // The token is not stored. The call is recorded as an access to the user's data.
            "POST /api/users/{id}/tokens",
        ];

        var unaudited =
            from route in ListScopedRoutes()
            where !route.Name.StartsWith("GET ", StringComparison.Ordinal)
            where route.Calls.Any(IsGuard) && !route.Calls.Any(IsRun<StaffActions>)
            select route.Name;

        AssertOnly(exceptions, unaudited);
    }

    [Fact]
    public void AuditedRoute_DeclaresAnActionThatItsServiceRecords()
    {
        var mismatched =
            from route in ListScopedEndpoints()
            let recorded = route
                .Calls.Append(GetHandler(route.Endpoint))
                .SelectMany(ListActionCodes)
                .Except(s_generalActions)
                .ToHashSet()
            let declared = route.Endpoint.Metadata.GetMetadata<AuditAction>()?.Code
            where recorded.Count > 0 && (declared is null || !recorded.Contains(declared))
            select $"{route.Name} declares {declared ?? "no action"}, and records {string.Join(", ", recorded)}";

        AssertOnly([], mismatched);
    }

    [Fact]
    public void Action_WithALateCheck_MakesIt()
    {
        var late = graph
            .Methods.Where(method => graph.GetCalls(method).Any(IsRun<CampaignActions>) && NamesLateCheck(method))
            .ToList();

        Assert.NotEmpty(late);
        AssertOnly([], late.Where(method => !MakesLateCheck(method)).Select(GetName));
    }

    [Fact]
    public void Tallying_RunsActionsOnlyThroughTheCampaignGuard()
    {
        var runners =
            from method in graph.Methods
            where method.Module.Name == typeof(CampaignActions).Module.Name
            where graph.GetCalls(method).Any(IsRun<StaffActions>)
            select CallGraph.GetOwner(method).Name;

        AssertOnly([nameof(CampaignActions)], runners);
    }

    [Fact]
    public void AuditLog_IsWrittenOnlyByTheGuard()
    {
        string[] exceptions =
        [
            // Signing in and managing one's own account need no scope.
            "AccountService",
            "OpenIdConnect",
            "OwnAccountService",
            "PasskeyService",
            "ProviderLogout",
            "SessionService",
            // These record denials and exceeded limits.
            "ActionLimiter",
            "ConsoleState",
            "DenialAuditHandler",
            "GuessLimiter",
            "MetadataLimiter",
            "RestrictedNotice",
            "TokenAuthenticationHandler",
            // Readers and terminals are not staff.
            "BadgePrinterService",
            "LookupEndpoints",
            "PointageEndpoints",
            "ReaderSearchService",
            "SnapshotEndpoint",
            "TerminalSocketMiddleware",
            "WalkInService",
        ];

        var writers =
            from method in graph.Methods
            from call in graph.GetCalls(method)
            where IsIn<AuditTrail>(call) && call.Name.StartsWith("Add", StringComparison.Ordinal)
            select CallGraph.GetOwner(method).Name;

        AssertOnly([nameof(AuditTrail), nameof(StaffActions), nameof(StaffAccess), .. exceptions], writers);
    }

    private static void AssertOnly(string[] exceptions, IEnumerable<string> found)
    {
        var names = found.Order(StringComparer.Ordinal).ToList();
        string[] errors =
        [
            .. names.Except(exceptions).Select(name => $"Breaks the rule: {name}"),
            .. exceptions.Except(names).Select(name => $"No longer needs its exception: {name}"),
        ];
        Assert.True(errors.Length == 0, string.Join('\n', errors));
    }

    private static string GetName(MethodDefinition method) => $"{CallGraph.GetOwner(method).Name}.{method.Name}";

    private static bool IsIn<T>(MethodDefinition method) => method.DeclaringType.FullName == typeof(T).FullName;

    private static bool IsGuard(MethodDefinition method) => IsIn<StaffActions>(method);

    private static bool IsRun<TGuard>(MethodDefinition method) =>
        IsIn<TGuard>(method) && method.Name.StartsWith("Run", StringComparison.Ordinal);

    private static bool IsAsync(MethodDefinition method) => method.Name.EndsWith("Async", StringComparison.Ordinal);

    private static bool IsInConsole(MethodDefinition method) =>
        CallGraph.GetOwner(method).Resolve().Methods.Any(member => member.Name == "BuildRenderTree");

    private static bool TakesCaller(MethodDefinition method) =>
        method.Parameters.Any(parameter => parameter.ParameterType.Name == nameof(Caller));

    private static bool IsService(TypeDefinition type) =>
        type.Name.EndsWith("Service", StringComparison.Ordinal)
        || type.Fields.Any(member => member.FieldType.Name is nameof(StaffActions) or nameof(CampaignActions));

    /// <summary>The compiler combines the flags into one constant, in which the late check is the highest.</summary>
    private static bool NamesLateCheck(MethodDefinition method) =>
        CallGraph
            .GetInstructions(method)
            .Any(instruction => instruction.Operand is >= (int)Needs.LateCheck and < 2 * (int)Needs.LateCheck);

    private static IEnumerable<string> ListActionCodes(MethodDefinition method) =>
        from member in CallGraph
            .GetInstructions(method)
            .Select(step => step.Operand)
            .OfType<Mono.Cecil.FieldReference>()
        where member.FieldType.Name == nameof(AuditAction)
        from assembly in ProductAssemblies.Api
        let declared = assembly.GetType(member.DeclaringType.FullName)?.GetField(member.Name)
        where declared is { IsStatic: true }
        select ((AuditAction)declared.GetValue(null)!).Code;

    private MethodDefinition GetHandler(RouteEndpoint endpoint) =>
        graph.GetDefinition(endpoint.Metadata.OfType<MethodInfo>().Last());

    private bool MakesLateCheck(MethodDefinition method) =>
        graph
            .GetReachable(method, follows: call => CallGraph.GetOwner(call) == CallGraph.GetOwner(method))
            .Any(call => IsIn<CampaignAccess>(call) && call.Name.StartsWith("Require", StringComparison.Ordinal));

    private IEnumerable<(string Name, IReadOnlySet<MethodDefinition> Calls)> ListScopedRoutes() =>
        ListScopedEndpoints().Select(route => (route.Name, route.Calls));

    private IEnumerable<(
        string Name,
        RouteEndpoint Endpoint,
        IReadOnlySet<MethodDefinition> Calls
    )> ListScopedEndpoints() =>
        from endpoint in api.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        where endpoint.Metadata.GetMetadata<RequiredScope>() is not null
        from handler in endpoint.Metadata.OfType<MethodInfo>()
        where ProductAssemblies.Api.Contains(handler.Module.Assembly)
        let verb = endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods[0]
        select ($"{verb} {endpoint.RoutePattern.RawText}", endpoint, graph.GetReachable(graph.GetDefinition(handler)));
}
