using Actors.Http;
using Actors.Mail;
using Actors.Organisations;
using Actors.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.TestKit;

/// <summary>A mail queue in its own database, which sends only when the test asks it to.</summary>
public sealed class TestOutbox(TimeProvider time)
{
    private readonly Tables _tables = TestStorage.CreateStore<Tables>();

    public IList<IMailReviewer> Reviewers { get; } = [];

    public MailStore Store => new(_tables, unownedKinds: [], time);

    public MailQueue Queue => new(Store, _tables.Signals, time);

    public MailThrottle Throttle => new(new SettingStore(_tables), Store, _tables.Signals, time);

    /// <summary>Sends one batch with a new sender, as another process would. Returns the number of attempts.</summary>
    public async Task<int> SendDueAsync(MailOptions options)
    {
        var organisations = OrganisationProvider.Fixed(new());
        using var sender = new MailSender(
            Store,
            new MailReviews(Reviewers, Queue, Store),
            MailServerProvider.Fixed(options),
            OutboundConnections.CreateDirect(),
            Throttle,
            new MailIdentity(organisations, new MailLayout(organisations)),
            _tables.Signals,
            time,
            NullLogger<MailSender>.Instance
        );
        return await sender.SendDueAsync(CancellationToken.None);
    }
}
