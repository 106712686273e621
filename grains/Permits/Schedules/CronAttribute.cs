using Cronos;

namespace Actors.Permits;

/// <summary>Requires a cron expression with seconds, or the value that disables a schedule.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class CronAttribute : ValidationAttribute
{
    protected override ValidationResult? IsValid(object? value, ValidationContext validationContext)
    {
        var isInvalid =
            value is string cron and not PermitJobs.DisabledCron
            && !CronExpression.TryParse(cron, CronFormat.IncludeSeconds, out _);
        return isInvalid
            ? new ValidationResult(
                $"{validationContext.DisplayName} is '{value}', which is not a valid cron expression. Use six fields "
                    + "(second, minute, hour, day, month, day of week), such as 0 30 6 * * *, or - for never."
            )
            : ValidationResult.Success;
    }
}
