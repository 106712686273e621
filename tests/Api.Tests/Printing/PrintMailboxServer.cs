using System.Diagnostics;
using System.Text.RegularExpressions;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Search;
using MailKit.Security;
using MimeKit;

namespace Actors.Api.Tests.Printing;

/// <summary>A server with the member Ann, Dovecot as its mailbox and a real SMTP server for its emails.</summary>
internal sealed partial class PrintMailboxServer : IAsyncDisposable
{
    private readonly Samples _folder = new();
    private readonly ImapClient _imap = new();
    private Process? _dovecot;
    private MailServer? _smtp;

    public ApiProcess Api { get; private set; } = null!;

    public HttpClient Client { get; private set; } = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [GeneratedRegex("[0-9]{8}", RegexOptions.NonBacktracking)]
    private static partial Regex Code { get; }

    public async Task StartAsync(params string[] settings)
    {
        var port = LoopbackPorts.Next();
        _dovecot = await StartDovecotAsync(_folder, port);
        _smtp = await MailServer.StartAsync();
        Api = await ApiProcess.StartAsync(
            Cancel,
            [
                "--Mailbox:Host=127.0.0.1", $"--Mailbox:Port={port}", "--Mailbox:Address=print@counter.test",
                "--Mailbox:Password=right", "--Mailbox:AuthServId=mx.test", "--Mailbox:Trust=AboveReceived",
                "--Mailbox:Interval=00:00:01", "--Mail:Host=127.0.0.1", $"--Mail:Port={_smtp.Port}",
                "--Mail:Security=none", "--Mail:From=counter@counter.test", .. settings,
            ]);
        Client = Api.CreateClient();
        var member = new { surname = "Ann", unionNumber = "7" };
        using var added = await Client.PostAsJsonAsync("/api/print/members", member, Cancel);
        added.EnsureSuccessStatusCode();
        await _imap.ConnectAsync("127.0.0.1", port, SecureSocketOptions.None, Cancel);
        await _imap.AuthenticateAsync("print@counter.test", "right", Cancel);
        await _imap.Inbox!.OpenAsync(FolderAccess.ReadOnly, Cancel);
    }

    /// <summary>Creates a printer, by default for Ann, and returns the path of its page.</summary>
    public async Task<string> CreatePrinterAsync(string surname = "Ann", string number = "7")
    {
        var owner = new { surname, number };
        using var created = await Client.PostAsJsonAsync("/api/print/printers", owner, Cancel);
        return $"/api/print/printers/{(await created.ReadJsonAsync())["secret"]}";
    }

    public async Task<JsonNode> GetAsync(string path) => (await Client.GetFromJsonAsync<JsonNode>(path, Cancel))!;

    public async Task<string?> BoundAddressAsync(string printer) => (string?)(await GetAsync(printer))["mail"]!["from"];

    public Task<HttpResponseMessage> RequestCodeAsync(string printer, string address) =>
        Client.PostAsJsonAsync($"{printer}/mail/codes", new { address }, Cancel);

    /// <summary>Requests a code and reads it from the email.</summary>
    public async Task<string> ReceiveCodeAsync(string printer, string address)
    {
        using var requested = await RequestCodeAsync(printer, address);
        Assert.Equal(HttpStatusCode.Accepted, requested.StatusCode);
        return Code.Match((string)(await NextMailAsync())["text"]!).Value;
    }

    public Task<HttpResponseMessage> ConfirmAsync(string printer, string code) =>
        Client.PutAsJsonAsync($"{printer}/mail", new { code }, Cancel);

    public async Task BindAsync(string printer, string address)
    {
        using var confirmed = await ConfirmAsync(printer, await ReceiveCodeAsync(printer, address));
        Assert.Equal(HttpStatusCode.NoContent, confirmed.StatusCode);
    }

    public Task<JsonNode> NextMailAsync() => _smtp!.NextMailAsync().WaitAsync(Eventually.Timeout, Cancel);

    /// <summary>Puts a message with an inline logo into the mailbox.</summary>
    public async Task DeliverAsync(string headers, string subject, params (string Name, byte[] Content)[] files)
    {
        using var head = new MemoryStream(Encoding.UTF8.GetBytes($"{headers}Subject: {subject}\r\n\r\n"));
        using var message = await MimeMessage.LoadAsync(head, Cancel);
        var body = new BodyBuilder { HtmlBody = """<img src="cid:logo">""" };
        body.LinkedResources.Add("logo.png", Samples.Read("photo.png")).ContentId = "logo";
        Array.ForEach(files, file => body.Attachments.Add(file.Name, file.Content));
        message.Body = body.ToMessageBody();
        await _imap.Inbox!.AppendAsync(new AppendRequest(message), Cancel);
    }

    public async Task<int> CountAsync(SearchQuery query)
    {
        await _imap.NoOpAsync(Cancel);
        return (await _imap.Inbox!.SearchAsync(query, Cancel)).Count;
    }

    public Task WaitUntilReadAsync() => Eventually.TrueAsync(async () => await CountAsync(SearchQuery.NotSeen) == 0);

    public async ValueTask DisposeAsync()
    {
        _imap.Dispose();
        Client?.Dispose();
        if (Api is not null)
        {
            await Api.DisposeAsync();
        }

        if (_smtp is not null)
        {
            await _smtp.DisposeAsync();
        }

        if (_dovecot is not null)
        {
            _dovecot.Kill(entireProcessTree: true);
            await _dovecot.WaitForExitAsync(CancellationToken.None);
            _dovecot.Dispose();
        }

        _folder.Dispose();
    }

    /// <summary>As one user without rights, who is nobody where the tests are root.</summary>
    private static async Task<Process> StartDovecotAsync(Samples folder, int port)
    {
        await folder.RunAsync($$"""
            user=$([ $(id -u) = 0 ] && echo nobody || id -un)
            cat >dovecot.conf <<END
            base_dir = $PWD/run
            state_dir = $PWD/run
            log_path = $PWD/log
            protocols = imap
            listen = 127.0.0.1
            ssl = no
            mail_location = maildir:$PWD/mail
            first_valid_uid = 1
            default_login_user = $user
            default_internal_user = $user
            default_internal_group = $(id -gn $user)
            service anvil {
              chroot =
            }
            service imap-login {
              chroot =
              inet_listener imap {
                port = {{port}}
              }
            }
            passdb {
              driver = static
              args = password=right
            }
            userdb {
              driver = static
              args = uid=$user gid=$(id -gn $user) home=$PWD
            }
            END
            chown $user .
            """);
        var dovecot = Process.Start("/usr/sbin/dovecot", ["-F", "-c", Path.Combine(folder.Folder, "dovecot.conf")]);
        await folder.RunAsync($"socat -u /dev/null TCP:127.0.0.1:{port},retry=600,interval=0.1");
        return dovecot;
    }
}
