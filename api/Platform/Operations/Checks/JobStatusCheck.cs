using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Reports background jobs that fail or stall.</summary>
internal sealed class JobStatusCheck(IEnumerable<JobSignInAdvice> signInAdvice) : StatusCheck(order: 800)
{
    public override bool KeepsNames => true;

    public override IEnumerable<Finding> Evaluate(StatusReport status) =>
        status.RunningProcesses.SelectMany(process => process.JobProblems ?? [], DescribeJobProblem);

    private Finding DescribeJobProblem(ProcessInfo process, JobProblem problem)
    {
        var advice = signInAdvice.FirstOrDefault(item => item.Job == problem.Job);
        if (advice is not null && problem.SignInError is { } signInError)
        {
            return Findings.Create(StatusSubjects.Queues, Error, advice.Message, advice.Remedy, signInError);
        }

        var job = problem.Job;
        var message = problem.Kind switch
        {
            JobProblemKind.Stalled => Translatable("The background job {job} is stalled.", job),
            JobProblemKind.SkippedItems => Translatable(
                "The background job {job} skipped items that it could not process.",
                job
            ),
            _ => Translatable("The background job {job} keeps failing.", job),
        };
        var remedy = Translatable("Search the log of the process {process} for {job}.", process.Name, job);
        var detail = problem.Error is null ? null : $"{problem.Count} × {problem.Error}";
        return Findings.Create(StatusSubjects.Queues, Warning, message, remedy, detail);
    }
}
