namespace Actors.Api.Printing;

/// <summary>
/// A message from a terminal (docs/reference/module-hubs.md). It is one of four kinds: a hello that lists the
/// terminal's capabilities, an acknowledgement, a progress report or the printer's state. print-api terminals send no
/// messages.
/// </summary>
/// <param name="Ack">The id of the job or command that the terminal acknowledges.</param>
/// <param name="Id">The id of the job that a progress report is about.</param>
/// <param name="State">The job's state: <c>printing</c>, <c>stopped</c>, <c>done</c> or <c>failed</c>.</param>
/// <param name="Of">The total number of sheets, as in "sheet 2 of 5".</param>
/// <param name="Reason">Why the job stopped or failed. Ignored if longer than 100 characters.</param>
/// <param name="Printed">For a failed job, the number of sheets that came out.</param>
internal sealed record TerminalMessage(
    TerminalHello? Hello = null,
    string? Ack = null,
    string? Id = null,
    string? State = null,
    int? Sheet = null,
    int? Of = null,
    string? Reason = null,
    int? Printed = null,
    PrinterMessage? Printer = null
)
{
    public const int MaxBytes = 4 << 10;

    private const int MaxReasonLength = 100;
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web) { MaxDepth = 4 };

    public TerminalAbilities? Abilities => Hello is null ? null : new(Hello.Ack, Hello.Progress);

    public Guid? AcknowledgedId => ParseId(Ack);

    public Guid? ReportedJobId => Progress is null ? null : ParseId(Id);

    public PrintProgress? Progress
    {
        get
        {
            if (ParseState(State) is not { } state)
            {
                return null;
            }

            return new PrintProgress(
                state,
                Sheet is >= 0 ? Sheet : null,
                Of is >= 0 ? Of : null,
                Reason is { Length: <= MaxReasonLength } ? Reason : null,
                Printed is >= 0 ? Printed : null
            );
        }
    }

    /// <summary>Parses a message, or returns null if it is malformed.</summary>
    public static TerminalMessage? Parse(ReadOnlySpan<byte> text)
    {
        try
        {
            return JsonSerializer.Deserialize<TerminalMessage>(text, s_options);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private static Guid? ParseId(string? text) => Guid.TryParse(text, out var id) ? id : null;

    private static PrintState? ParseState(string? state) =>
        state switch
        {
            "printing" => PrintState.Printing,
            "stopped" => PrintState.Stopped,
            "done" => PrintState.Done,
            "failed" => PrintState.Failed,
            _ => null,
        };
}

/// <summary>The capabilities that a terminal announces.</summary>
/// <param name="Ack">Whether the terminal acknowledges each job before printing it.</param>
/// <param name="Progress">Whether the terminal reports the progress of its jobs.</param>
internal sealed record TerminalHello(bool Ack = false, bool Progress = false);
