using Microsoft.AspNetCore.Authentication;

namespace Actors.Api.Auth;

/// <summary>The scopes that a token can have. The list is closed, so a typo is rejected on token creation.</summary>
internal static class Scopes
{
    /// <summary>Grants every scope, and allows managing tokens.</summary>
    public const string Admin = "admin";
    public const string AuditRead = "audit.read";
    public const string TallyAdmin = "tally.admin";
    public const string TallyRead = "tally.read";
    public const string TallyWrite = "tally.write";
    public const string ConsoleRead = "console.read";
    public const string PrintUserCreate = "print.user.create";
    public const string PrintUserUpdate = "print.user.update";
    public const string PrintUserDelete = "print.user.delete";
    public const string PrintTerminalService = "print.terminal.service";
    public const string PrintQrTaskGet = "print.qr_task.get";
    public const string PrintFileSend = "print.file.send";
    public const string PrintFileService = "print.file.service";
    public const string MeetingsRead = "meetings.read";
    public const string MeetingsWrite = "meetings.write";
    public const string MeetingsManage = "meetings.manage";
    public const string PushUser = "push.user";
    public const string PushSend = "push.send";
    public const string PushManage = "push.manage";
    public const string PermitsRead = "permits.read";
    public const string PermitsWrite = "permits.write";
    public const string PermitsAdmin = "permits.admin";

    public static IReadOnlyList<string> All { get; } =
    [
        Admin,
        AuditRead,
        TallyAdmin,
        TallyRead,
        TallyWrite,
        ConsoleRead,
        PrintUserCreate,
        PrintUserUpdate,
        PrintUserDelete,
        PrintTerminalService,
        PrintQrTaskGet,
        PrintFileSend,
        PrintFileService,
        MeetingsRead,
        MeetingsWrite,
        MeetingsManage,
        PushUser,
        PushSend,
        PushManage,
        PermitsRead,
        PermitsWrite,
        PermitsAdmin,
    ];

    public static bool IsKnown(string scope) => All.Contains(scope, StringComparer.Ordinal);
}

/// <summary>A staff role and the scopes that it grants.</summary>
/// <param name="Name">The name that is used in the Oidc:Roles setting.</param>
internal sealed record Role(string Name, string English, string French, params string[] Grants)
{
    public static IReadOnlyList<Role> All { get; } =
    [
        new(
            "tallying",
            "Organises events",
            "Organise des événements",
            Scopes.TallyRead,
            Scopes.TallyWrite,
            Scopes.TallyAdmin
        ),
        new(
            "printing",
            "Looks after printing",
            "S’occupe de l’impression",
            Scopes.PrintFileService,
            Scopes.PrintTerminalService,
            Scopes.PrintUserCreate,
            Scopes.PrintUserUpdate,
            Scopes.PrintUserDelete
        ),
        new(
            "meetings",
            "Arranges meetings",
            "Organise des réunions",
            Scopes.MeetingsRead,
            Scopes.MeetingsWrite,
            Scopes.MeetingsManage
        ),
        new(
            "notifications",
            "Sends notifications",
            "Envoie des notifications",
            Scopes.PushSend,
            Scopes.PushManage,
            Scopes.ConsoleRead
        ),
        new(
            "permits",
            "Handles work permits",
            "Traite les permis de travail",
            Scopes.PermitsRead,
            Scopes.PermitsWrite,
            Scopes.PermitsAdmin
        ),
        new("auditor", "Reads the security log", "Lit le journal de sécurité", Scopes.AuditRead),
        new("admin", "Administers everything", "Administre tout", Scopes.Admin),
    ];
}

/// <summary>Endpoint metadata: the caller needs this scope or the admin scope.</summary>
internal sealed record RequiredScope(string Scope);

/// <summary>Registers token authentication and scope-based authorization.</summary>
internal static class AuthExtensions
{
    public static void AddTokens(this IServiceCollection services)
    {
        services.AddSingleton<MachineKey>();
        services.AddSingleton<TokenService>();
        services.AddSingleton<AdminToken>();
        services.AddSingleton<SessionService>();
        services.AddSingleton<FreshLogin>();
        services.AddSingleton<ProviderLogout>();
        services.AddSingleton<TokenUses>();
        services.AddHostedService(provider => provider.GetRequiredService<TokenUses>());
        services.AddSingleton<OpenConnections>();
        services.AddHostedService(provider => provider.GetRequiredService<OpenConnections>());
        services
            .AddAuthentication(TokenAuthenticationHandler.SchemeName)
            .AddScheme<AuthenticationSchemeOptions, TokenAuthenticationHandler>(
                TokenAuthenticationHandler.SchemeName,
                configureOptions: null
            );
        var authorization = services.AddAuthorizationBuilder();
        foreach (var scope in Scopes.All)
        {
            authorization.AddPolicy(scope, policy =>
                policy.RequireAuthenticatedUser().RequireAssertion(context => Caller.HasScope(context.User, scope))
            );
        }
    }

    /// <summary>Restricts an endpoint to callers that have this scope or the admin scope.</summary>
    public static TBuilder RequireScope<TBuilder>(this TBuilder builder, string scope)
        where TBuilder : IEndpointConventionBuilder
    {
        if (!Scopes.IsKnown(scope))
        {
            throw new ArgumentException($"There is no scope '{scope}'.", nameof(scope));
        }

        return builder.WithMetadata(new RequiredScope(scope)).RequireAuthorization(scope);
    }

    /// <summary>Adds a Basic authentication challenge, so that a browser prompts for a token as the password.</summary>
    public static TBuilder WithBasicChallenge<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new BasicPassword());
}
