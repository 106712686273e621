using System.Diagnostics;
using System.Net.Sockets;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Search;
using MailKit.Security;
using MimeKit;

namespace Actors.SystemTests.Printing;

/// <summary>An API fixture that receives print-by-mail messages from a real IMAP server (Dovecot).</summary>
internal sealed class PrintMailboxServer : PrinterMailApi
{
    /// <summary>
    /// The mailbox's polling interval. It also limits how long one member's mail is processed before others get a turn.
    /// </summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly ScratchFolder _folder = new(Prerequisite.Dovecot);
    private readonly ElapsedTimeClock _clock = new();
    private readonly ImapClient _imap = new();
    private Process? _dovecot;
    private int _port;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private MailboxStartStore Starts => Services.GetRequiredService<MailboxStartStore>();

    /// <summary>Issues the access tokens that Dovecot accepts instead of the password.</summary>
    public TokenEndpointDouble Tokens { get; private set; } = null!;

    /// <summary>Carries the API's connections to the mailbox.</summary>
    public ImapRelay Relay { get; private set; } = null!;

    /// <summary>Starts with the settings for Microsoft 365: OAuth instead of the password, and its headers.</summary>
    public async Task StartLikeMicrosoft365Async(string secret)
    {
        await StartMailboxAsync();
        await StartPollingAsync(
            "--Mailbox:Password=",
            "--Mailbox:AuthServId=",
            "--Mailbox:Trust=Microsoft365",
            $"--Mailbox:OAuthTokenUrl={Tokens.TokenUrl}",
            $"--Mailbox:OAuthClientId={TokenEndpointDouble.ClientId}",
            $"--Mailbox:OAuthClientSecret={secret}"
        );
    }

    /// <summary>Starts the mailbox and the API, and waits until the API has connected.</summary>
    public async Task StartAsync(params string[] settings)
    {
        await StartMailboxAsync();
        await StartPollingAsync(settings);
        await WaitUntilConnectedAsync();
    }

    public async Task StartMailboxAsync()
    {
        _port = LoopbackPorts.Allocate();
        Tokens = await TokenEndpointDouble.StartAsync("print@counter.test");
        _dovecot = await StartDovecotAsync(_folder, _port, Tokens.IntrospectionUrl);
        Relay = new ImapRelay(_port);
        await _imap.ConnectAsync("127.0.0.1", _port, SecureSocketOptions.None, Cancellation);
        _imap.AuthenticationMechanisms.Remove("XOAUTH2");
        await _imap.AuthenticateAsync("print@counter.test", "right", Cancellation);
        await _imap.Inbox!.OpenAsync(FolderAccess.ReadOnly, Cancellation);
    }

    public Task StartPollingAsync(params string[] settings) =>
        StartApiAsync(_clock, [$"--Mailbox:Port={Relay.Port}", $"--Mailbox:Interval={PollInterval}", .. settings]);

    /// <summary>Waits until the API has stored where it begins to read this mailbox.</summary>
    public Task WaitUntilConnectedAsync() =>
        Eventually.TrueAsync(async () =>
            await Starts.FindAsync(Cancellation) is { Account: { } account } start
            && account.Contains("127.0.0.1", StringComparison.Ordinal)
            && start.UidValidity == _imap.Inbox!.UidValidity
        );

    /// <summary>Changes what the API has stored about its first connection.</summary>
    public async Task ChangeStartAsync(Func<MailboxStart, MailboxStart> change)
    {
        var start = await Starts.FindAsync(Cancellation);
        await Starts.SaveAsync(change(start!), Cancellation);
    }

    /// <summary>Simulates slow processing, by adding to the elapsed time that the API measures.</summary>
    public void AddElapsedTime(TimeSpan time) => _clock.Advance(time);

    /// <summary>
    /// Puts an email with the given attachments into the mailbox. Its HTML body also has an inline logo, which must not
    /// be printed.
    /// </summary>
    public async Task DeliverEmailAsync(string headers, string subject, params (string Name, byte[] Content)[] files)
    {
        using var head = new MemoryStream(Encoding.UTF8.GetBytes($"{headers}Subject: {subject}\r\n\r\n"));
        using var message = await MimeMessage.LoadAsync(head, Cancellation);
        var body = new BodyBuilder { HtmlBody = """<img src="cid:logo">""" };
        body.LinkedResources.Add("logo.png", SampleFiles.Read("photo.png")).ContentId = "logo";
        foreach (var (name, content) in files)
        {
            // MimeKit would send a .dat file as text, which changes its bytes.
            var type = name == "winmail.dat" ? "application/ms-tnef" : MimeTypes.GetMimeType(name);
            body.Attachments.Add(name, content, ContentType.Parse(type));
        }

        message.Body = body.ToMessageBody();
        await _imap.Inbox!.AppendAsync(new AppendRequest(message), Cancellation);
    }

    /// <summary>Puts an email from <c>tests/samples/mail</c> into the mailbox.</summary>
    public async Task DeliverSampleAsync(string name)
    {
        using var message = await MimeMessage.LoadAsync(SampleFiles.GetPath($"mail/{name}"), Cancellation);
        await _imap.Inbox!.AppendAsync(new AppendRequest(message), Cancellation);
    }

    /// <summary>Puts a stranger's email into the mailbox, as if it had arrived some days ago.</summary>
    public async Task DeliverOldEmailAsync(int daysAgo, MessageFlags flags = MessageFlags.None)
    {
        using var message = new MimeMessage
        {
            Subject = $"{daysAgo} days old",
            Body = new TextPart { Text = "Hello" },
        };
        var request = new AppendRequest(message, flags, _clock.GetUtcNow().AddDays(-daysAgo));
        await _imap.Inbox!.AppendAsync(request, Cancellation);
    }

    public async Task<int> CountMessagesAsync(SearchQuery query)
    {
        await _imap.NoOpAsync(Cancellation);
        return (await _imap.Inbox!.SearchAsync(query, Cancellation)).Count;
    }

    public Task WaitUntilAllMailIsReadAsync() =>
        Eventually.TrueAsync(async () => await CountMessagesAsync(SearchQuery.NotSeen) == 0);

    public override async ValueTask DisposeAsync()
    {
        _imap.Dispose();
        await base.DisposeAsync();
        Relay?.Dispose();
        if (_dovecot is not null)
        {
            _dovecot.Kill(entireProcessTree: true);
            await _dovecot.WaitForExitAsync(CancellationToken.None);
            _dovecot.Dispose();
        }

        if (Tokens is not null)
        {
            await Tokens.DisposeAsync();
        }

        _folder.Dispose();
    }

    /// <summary>
    /// Starts Dovecot as a single unprivileged user: the current one, or <c>nobody</c> when the tests run as root.
    /// </summary>
    private static async Task<Process> StartDovecotAsync(ScratchFolder folder, int port, string introspectionUrl)
    {
        await folder.RunAsync(
            $$"""
            user=$([ $(id -u) = 0 ] && echo nobody || id -un)
            cat >oauth.conf <<END
            introspection_mode = post
            introspection_url = {{introspectionUrl}}
            username_attribute = username
            active_attribute = active
            active_value = true
            END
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
            auth_mechanisms = plain xoauth2
            auth_failure_delay = 0
            service anvil {
              chroot =
              unix_listener anvil-auth-penalty {
                mode = 0
              }
            }
            service imap-login {
              chroot =
              inet_listener imap {
                port = {{port}}
              }
            }
            passdb {
              driver = oauth2
              mechanisms = xoauth2
              args = $PWD/oauth.conf
            }
            passdb {
              driver = static
              mechanisms = plain
              args = password=right
            }
            userdb {
              driver = static
              args = uid=$user gid=$(id -gn $user) home=$PWD
            }
            END
            chown $user .
            """
        );
        var dovecot = Process.Start("/usr/sbin/dovecot", ["-F", "-c", Path.Combine(folder.Folder, "dovecot.conf")]);
        await Eventually.TrueAsync(() => IsListeningAsync(port));
        return dovecot;
    }

    private static async Task<bool> IsListeningAsync(int port)
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, port, Cancellation);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>
    /// The real clock, except that a test can move <see cref="GetTimestamp"/> forward to simulate elapsed time.
    /// </summary>
    private sealed class ElapsedTimeClock : TimeProvider
    {
        private long _offset;

        public void Advance(TimeSpan time) =>
            Interlocked.Add(ref _offset, (long)(time.TotalSeconds * TimestampFrequency));

        public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _offset);
    }
}
