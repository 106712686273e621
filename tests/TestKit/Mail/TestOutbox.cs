using Actors.Http;
using Actors.Mail;
using Actors.Organisations;
using Actors.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.TestKit;

/// <summary>A mail queue in its own database, which sends only when the test asks it to.</summary>
public sealed class TestOutbox(TimeProvider time)
{
    private readonly IServiceProvider _services = TestStorage.CreateStore<IServiceProvider>();

    public IList<IMailReviewer> Reviewers { get; } = [];

    public IList<StaffMailKind> StaffKinds { get; } = [];

    public StaffAccountStore Accounts => _services.GetRequiredService<StaffAccountStore>();

    public MailStore Store => new(Tables, unownedKinds: [], _services.GetServices<IMailFailureRecorder>(), time);

    public MailQueue Queue => new(Store, Tables.Signals, time);

    public MailThrottle Throttle => new(new SettingStore(Tables), Store, Tables.Signals, time);

    private Tables Tables => _services.GetRequiredService<Tables>();

    /// <summary>Sends one batch with a new sender, as another process would. Returns the number of attempts.</summary>
    public async Task<int> SendDueAsync(MailOptions options)
    {
        var organisations = OrganisationProvider.Fixed(new());
        var staff = new StaffRecipients(Accounts, _services.GetRequiredService<FormerStaff>(), StaffKinds, time);
        using var sender = new MailSender(
            Store,
            new MailReviews(Reviewers, staff, Queue, Store),
            MailServerProvider.Fixed(options),
            OutboundConnections.CreateDirect(),
            Throttle,
            new MailIdentity(organisations, new MailLayout(organisations)),
            Tables.Signals,
            time,
            NullLogger<MailSender>.Instance
        );
        return await sender.SendDueAsync(CancellationToken.None);
    }
}
