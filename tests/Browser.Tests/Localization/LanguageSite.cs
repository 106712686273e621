using Actors.Browser.Tests.Notifications;

namespace Actors.Browser.Tests.Localization;

/// <summary>An installation with sample data and a mail server, whose staff write in French.</summary>
public sealed class LanguageSite : IAsyncLifetime
{
    internal Portal Portal { get; private set; } = null!;

    internal MailServer Smtp { get; private set; } = null!;

    internal Dictionary<string, string> Samples { get; private set; } = null!;

    internal ApiServer Api => Portal.Api;

    public async ValueTask InitializeAsync()
    {
        Smtp = await MailServer.StartAsync();
        Portal = await Portal.StartAsync(
            "--Public:TimeZone=Europe/Paris",
            "--Organisation:Name=Ville de Montclair",
            "--Public:Language=fr",
            "--Organisation:Address=12 rue des Lilas",
            "--Organisation:Phone=+33 1 23 45 67 89",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={Smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=mairie@example.org"
        );
        using var admin = Api.CreateClient();
        Samples = await SampleLinks.AddAsync(admin);
    }

    public async ValueTask DisposeAsync()
    {
        await Portal.DisposeAsync();
        await Smtp.DisposeAsync();
    }

    internal string GetUrl(string path) => new Uri(Api.BaseAddress, path).AbsoluteUri;
}
