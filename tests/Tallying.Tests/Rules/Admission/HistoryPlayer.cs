namespace Actors.Tallying.Tests.Rules;

/// <summary>Plays a history with three phones and the API. In the end, every event has been uploaded.</summary>
internal sealed class HistoryPlayer
{
    private readonly AdmissionHistory _history;
    private readonly EntryRulesHistory _rules;
    private readonly Phone[] _phones = [new("a"), new("b"), new("c")];
    private readonly List<PersonEvent> _undoable = [];
    private readonly List<PersonEvent> _delayedQuestions = [];
    private int _eventCount;

    public HistoryPlayer(AdmissionHistory history, int personCount = 1)
    {
        _history = history;
        _rules = history.CreateRulesHistory();
        People =
        [
            .. Enumerable.Range(0, personCount).Select(_ => new SimulatedCertificate(_rules, history.GetTicketAt)),
        ];
    }

    public SimulatedCertificate[] People { get; }

    public DateTimeOffset Now { get; private set; } = AdmissionHistory.Start;

    /// <summary>Runs after each upload, with the certificate and the stored event.</summary>
    public Action<SimulatedCertificate, Scan>? AfterUpload { get; set; }

    public async Task PlayAsync()
    {
        foreach (var step in _history.Steps)
        {
            Now += step.Wait;
            await PlayAsync(step, _phones[step.Phone]);
        }

        foreach (var phone in _phones)
        {
            await SyncAsync(phone);
        }

        Now += TimeSpan.FromHours(1);
        foreach (var question in _delayedQuestions)
        {
            await UploadAsync(question);
        }
    }

    private async Task PlayAsync(HistoryStep step, Phone phone)
    {
        var question = CreateQuestion(step, phone);
        switch (step.Kind)
        {
            case StepKind.Online:
                await UploadAsync(question);
                _undoable.Add(question);
                break;
            case StepKind.Offline:
                Queue(step, phone, DecideOffline(phone, question));
                break;
            case StepKind.Timeout:
                await SendWithoutResponseAsync(step, question);
                Queue(step, phone, CreateUndo(step, phone.Id, question));
                Queue(step, phone, DecideOffline(phone, CreateQuestion(step, phone)));
                break;
            case StepKind.Protocol1Client:
                var old = question.Scan with
                {
                    Type = TallyEventType.Seen,
                    Zone = null,
                    Answer = null,
                    Override = null,
                };
                Queue(step, phone, question with { Scan = old with { Offline = true } });
                break;
            case StepKind.Undo when _undoable.Count > 0:
                var sender = step.Pick % 3 == 0 ? Guid.Empty : phone.Id;
                Queue(step, phone, CreateUndo(step, sender, _undoable[step.Pick % _undoable.Count]));
                break;
            case StepKind.Sync:
                await SyncAsync(phone);
                break;
            case StepKind.Gossip:
                foreach (var (id, known) in _phones[0].Known.ToList())
                {
                    phone.Known.TryAdd(id, known);
                }

                break;
        }
    }

    /// <summary>The question arrives now, arrives after all other events, or is lost.</summary>
    private async Task SendWithoutResponseAsync(HistoryStep step, PersonEvent question)
    {
        if (step.Pick % 3 == 0)
        {
            await UploadAsync(question);
        }
        else if (step.Pick % 3 == 1)
        {
            _delayedQuestions.Add(question);
        }
    }

    private PersonEvent CreateQuestion(HistoryStep step, Phone phone)
    {
        var scan = new Scan(
            CreateEventId(step),
            phone.Id,
            phone.Name,
            "fair",
            Now + step.Skew,
            step.Type,
            Zone: step.Zone,
            Answer: ScanAnswer.Ask,
            Override: step.Override
        );
        return new PersonEvent(step.Person % People.Length, scan);
    }

    private PersonEvent CreateUndo(HistoryStep step, Guid sender, PersonEvent target) =>
        new(
            target.Person,
            new Scan(CreateEventId(step), sender, "", "fair", Now + step.Skew, TallyEventType.Undo, target.Scan.EventId)
        );

    /// <summary>Creates an ID whose order is unrelated to the order of the steps.</summary>
    private Guid CreateEventId(HistoryStep step)
    {
        _eventCount++;
        return Guid.Parse($"{step.Pick:x8}{_eventCount:x24}");
    }

    private PersonEvent DecideOffline(Phone phone, PersonEvent question)
    {
        var events = phone.Known.Values.Where(known => known.Person == question.Person).Select(known => known.Scan);
        var visit = AdmissionFold.Create([.. events]).State.GetVisit(question.Scan.ZoneId);
        var decided = AdmissionRules.Decide(_rules, _history.GetTicketAt, visit, question.Scan, question.Scan.Time);
        return question with { Scan = decided };
    }

    private void Queue(HistoryStep step, Phone phone, PersonEvent made)
    {
        phone.Known[made.Scan.EventId] = made;
        _undoable.Add(made);

        // The API corrects the phone's clock in only half of the uploads.
        var time = step.Pick % 2 == 1 ? Now : made.Scan.Time;
        phone.Outbox.Enqueue(made with { Scan = made.Scan with { Time = time } });
    }

    private async Task SyncAsync(Phone phone)
    {
        while (phone.Outbox.TryDequeue(out var queued))
        {
            await UploadAsync(queued);
        }

        foreach (var (person, certificate) in People.Index())
        {
            foreach (var scan in certificate.Events)
            {
                phone.Known[scan.EventId] = new PersonEvent(person, scan);
            }
        }
    }

    private async Task UploadAsync(PersonEvent upload)
    {
        var inside = People.Sum(person => person.Totals.GetCounts(upload.Scan.ZoneId, Now).Inside);
        var certificate = People[upload.Person];
        var stored = await certificate.ReceiveAsync(upload.Scan, Now, inside);
        AfterUpload?.Invoke(certificate, stored);
    }

    private sealed record PersonEvent(int Person, Scan Scan);

    private sealed class Phone(string name)
    {
        public Guid Id { get; } = Guid.NewGuid();

        public string Name => name;

        public Dictionary<Guid, PersonEvent> Known { get; } = [];

        public Queue<PersonEvent> Outbox { get; } = new();
    }
}
