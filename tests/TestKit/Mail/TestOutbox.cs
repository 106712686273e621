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
    private MailOptions _options = new();

    public IList<IMailReviewer> Reviewers { get; } = [];

    public IList<StaffMailKind> StaffKinds { get; } = [];

    public StaffAccountStore Accounts => _services.GetRequiredService<StaffAccountStore>();

    public StaffAccountDeleter AccountDeleter => _services.GetRequiredService<StaffAccountDeleter>();

    public MailStore Store => new(Tables, _services.GetServices<IMailFailureRecorder>(), time);

    public MailQueue Queue => new(Store, Tables.Signals, time);

    /// <summary>The throttle, with the mail server of the last sender.</summary>
    public MailThrottle Throttle =>
        new(new SettingStore(Tables), Store, MailServerProvider.Fixed(_options), Tables.Signals, time);

    private Tables Tables => _services.GetRequiredService<Tables>();

    /// <summary>
    /// Sends the due emails with a new sender, as another process would. Returns the number of attempts.
    /// </summary>
    public async Task<int> SendDueAsync(MailOptions options)
    {
        await using var sender = CreateSender(options);
        return await sender.SendDueAsync();
    }

    /// <summary>Returns a sender that keeps its connections until it is disposed.</summary>
    public TestMailSender CreateSender(MailOptions options)
    {
        _options = options;
        var organisations = OrganisationProvider.Fixed(new());
        var identity = new MailIdentity(organisations, new MailLayout(organisations));
        var outbound = OutboundConnections.CreateDirect();
        var leases = new LeaseStore(Tables, time);
        var slot = new SharedConnectionSlot(leases, Tables.Signals, time);
        var connections = new MailConnections(leases, slot, outbound, identity, time);
        var staff = new StaffRecipients(Accounts, _services.GetRequiredService<FormerStaff>(), StaffKinds, time);
        var sender = new MailSender(
            Store,
            new MailDelivery(new MailReviews(Reviewers, staff, Queue, Store), identity, time),
            connections,
            MailServerProvider.Fixed(options),
            Throttle,
            Tables.Signals,
            time,
            NullLogger<MailSender>.Instance
        );
        return new(sender, connections, new DirectMailer(identity, slot, outbound, time));
    }
}
