using Microsoft.AspNetCore.Identity;

namespace Actors.Api.Auth;

/// <summary>Registers staff accounts. ASP.NET Core Identity hashes passwords and verifies passkeys.</summary>
internal static class AccountExtensions
{
    /// <summary>Identity uses PBKDF2-HMAC-SHA512, for which OWASP recommends at least 210,000 iterations.</summary>
    private const int PasswordIterations = 220_000;

    public static void AddStaffAccounts(this IServiceCollection services)
    {
        services.AddIdentityCore<StaffAccount>().AddUserStore<PasskeyUserStore>();

        // The options are computed for each request, because the public address can change.
        services.AddScoped<IPasskeyHandler<StaffAccount>>(provider => new PasskeyHandler<StaffAccount>(
            provider.GetRequiredService<UserManager<StaffAccount>>(),
            provider.GetRequiredService<IOptionsSnapshot<IdentityPasskeyOptions>>()
        ));
        services.Configure<PasswordHasherOptions>(hasher => hasher.IterationCount = PasswordIterations);
        services.AddOptions<IdentityPasskeyOptions>().Configure<PublicUrlProvider>(ConfigurePasskeys);

        services.AddSingleton<AccountLinks>();
        services.AddSingleton<AccountService>();
        services.AddSingleton<CredentialNotices>();
        services.AddSingleton<InitialAdminLink>();
        services.AddSingleton<InitialLocale>();
        services.AddSingleton<OwnAccountService>();
        services.AddSingleton<IPasswordHasher<object>, PasswordHasher<object>>();
        services.AddSingleton<PasswordService>();
        services.AddSingleton<SignInLimiter>();
        services.AddSingleton<TeamService>();
        services.AddSingleton<IDepartureContributor, PlatformDeparture>();
        services.AddScoped<PasskeyService>();
    }

    private static void ConfigurePasskeys(IdentityPasskeyOptions passkeys, PublicUrlProvider address)
    {
        passkeys.ServerDomain = address.Url?.IdnHost;
        passkeys.ResidentKeyRequirement = "required";
        passkeys.UserVerificationRequirement = "required";

        // By default, Identity compares with the Origin header, which an attacker who relays an answer can choose.
        passkeys.ValidateOrigin = context =>
        {
            var expected = PasskeyService.FindOrigin(address.GetBaseUrl(context.HttpContext.Request));
            return ValueTask.FromResult(expected is not null && context.Origin == expected && !context.CrossOrigin);
        };
    }
}
