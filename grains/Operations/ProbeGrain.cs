using Actors.Meetings;
using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <inheritdoc cref="IProbeGrain"/>
internal sealed class ProbeGrain(MailOptions mail, BbbCheck bbb, TimeProvider time) : Grain, IProbeGrain
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    private static readonly Bilingual s_checkAccount = new(
        "Check Mail:User and Mail:Password, then restart.",
        "Vérifiez Mail:User et Mail:Password, puis redémarrez."
    );

    private static readonly Bilingual s_checkEncryption = new(
        "Check that Mail:Security suits Mail:Port. A certificate of your own authority needs Mail:Authority.",
        "Vérifiez que Mail:Security convient à Mail:Port. Un certificat de votre propre autorité demande Mail:Authority."
    );

    private static readonly Bilingual s_checkConnection = new(
        "Check Mail:Host, Mail:Port, Mail:Security and the firewall.",
        "Vérifiez Mail:Host, Mail:Port, Mail:Security et le pare-feu."
    );

    private static string Process => ProcessInfo.CurrentName;

    public Task PingAsync() => Task.CompletedTask;

    public async Task<Finding> TestMailAsync(string address)
    {
        if (!mail.IsSendingEnabled)
        {
            return new(
                Process,
                Error,
                new(
                    "This process is not set up to send mail.",
                    "Ce processus n’est pas configuré pour envoyer des courriels."
                ),
                new(
                    "Set Mail:Host and Mail:From, leave Mail:Enabled on, then restart.",
                    "Réglez Mail:Host et Mail:From, activez Mail:Enabled, puis redémarrez."
                )
            );
        }

        try
        {
            var result = await SendAsync(MailAddresses.Parse(address));
            return DescribeSmtpResult(result);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException)
        {
            var server = $"{mail.Host}:{mail.EffectivePort}";
            return new(
                Process,
                Error,
                new($"The connection to {server} failed.", $"La connexion à {server} a échoué."),
                exception.InnerException switch
                {
                    MailKit.Security.AuthenticationException or MailKit.ServiceNotAuthenticatedException =>
                        s_checkAccount,
                    MailKit.Security.SslHandshakeException or NotSupportedException => s_checkEncryption,
                    _ => s_checkConnection,
                },
                exception is IOException ? exception.Message : $"no response within {s_timeout.TotalSeconds} s"
            );
        }
    }

    public async Task<ImmutableArray<Finding>> TestBbbAsync()
    {
        var none = new Finding(
            Process,
            Warning,
            new("No BigBlueButton server is set up.", "Aucun serveur BigBlueButton n’est configuré."),
            new("Add one on the page Meetings.", "Ajoutez-en un sur la page Réunions.")
        );
        var checks = await bbb.RunAsync(CancellationToken.None);
        return [.. checks.Select(Describe).DefaultIfEmpty(none)];
    }

    private static Finding DescribeSmtpResult(SmtpResult result)
    {
        if (result.Verdict is SmtpVerdict.Taken)
        {
            return new(
                Process,
                Ok,
                new("The mail server took the mail.", "Le serveur de messagerie a accepté le courriel."),
                new(
                    "Look for it in the inbox, and among the spam.",
                    "Cherchez-le dans la boîte de réception et les indésirables."
                )
            );
        }

        // The reason starts with the SMTP reply code: 4xx is a transient failure, and 53x concerns authentication.
        Bilingual remedy = result.Reason switch
        {
            ['4', ..] => new(
                "The refusal is temporary: try again in some minutes.",
                "Le refus est temporaire : réessayez dans quelques minutes."
            ),
            ['5', '3', ..] => s_checkAccount,
            _ => new(
                "Check the address, and that Mail:From may send there.",
                "Vérifiez l’adresse, et que Mail:From a le droit d’y écrire."
            ),
        };
        return new(
            Process,
            Error,
            new("The mail server refused the mail.", "Le serveur de messagerie a refusé le courriel."),
            remedy,
            result.Reason
        );
    }

    private static Finding Describe(ServerCheck server) =>
        server.Good
            ? new(
                Process,
                Ok,
                new($"{server.Name} answers and knows the secret.", $"{server.Name} répond et connaît le secret."),
                Detail: $"BigBlueButton {server.Version}, {server.Milliseconds:0} ms"
            )
            : new(
                Process,
                Error,
                new($"{server.Name}: {server.Problem}", $"Le test de {server.Name} a échoué."),
                new(server.Remedy!, server.French!)
            );

    private async Task<SmtpResult> SendAsync(MailParty to)
    {
        var from = MailAddresses.Parse(mail.From!);
        var test = new OutgoingMail(
            $"test-{Guid.NewGuid():N}",
            [to],
            "Actors: essai / test",
            $"L’envoi de courriels fonctionne.\nSending mail works.\n\n{Process}\n"
        );
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var session = new SmtpSession(mail);
        var result = await session.SendAsync(
            MailMessages.Create(test, from, time.GetUtcNow()),
            from.Address,
            to.Address,
            timeout.Token
        );
        await session.QuitAsync(timeout.Token);
        return result;
    }
}
