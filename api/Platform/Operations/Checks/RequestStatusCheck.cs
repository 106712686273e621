namespace Actors.Api.Operations;

/// <summary>Reports the requests that keep failing, even if no other check knows the cause.</summary>
internal sealed class RequestStatusCheck(IEnumerable<FailingRequestText> texts) : StatusCheck(order: 150)
{
    public override IEnumerable<Finding> Evaluate(StatusReport status) =>
        status
            .RunningProcesses.SelectMany(process => process.FailingRequests ?? [])
            .Distinct(StringComparer.Ordinal)
            .GroupBy(operation => texts.FirstOrDefault(text => text.Operation == operation))
            .Select(operations =>
                Findings.Create(
                    StatusSubjects.Requests,
                    FindingLevel.Error,
                    operations.Key?.Message ?? Translatable("Some requests keep failing."),
                    Translatable(
                        "Fix any other fault on the status page first. Otherwise, the server’s log has the cause."
                    ),
                    operations.Key is null ? string.Join(", ", operations) : null
                )
            );
}

/// <summary>Says in the words of staff that an operation of <see cref="RequestFailures"/> keeps failing.</summary>
public sealed record FailingRequestText(string Operation, LocalizableText Message);
