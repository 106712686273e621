using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>Writes errors in the legacy API's format: <c>{"status":"Error","message":…,"ru":…}</c>.</summary>
internal sealed class LegacyErrorShape : IErrorFormat
{
    public static readonly LegacyErrorShape Shape = new();

    public async ValueTask WriteAsync(HttpContext context, ProblemDetails problem)
    {
        if (problem.Extensions.TryGetValue(PrintBodies.ErrorsExtension, out var faults))
        {
            await SnakeJson.WriteAsync(context, new { Detail = faults });
            return;
        }

        await SnakeJson.WriteAsync(
            context,
            new
            {
                Status = "Error",
                Message = problem.Detail ?? problem.Title,
                Ru = PrintProblems.GetRussianMessage(problem),
            }
        );
    }
}
