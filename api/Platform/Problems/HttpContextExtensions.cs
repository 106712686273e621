namespace Actors.Api.Problems;

/// <summary>Writes problem details from middleware and other code outside an endpoint.</summary>
public static class HttpContextExtensions
{
    public static async Task WriteProblemAsync(
        this HttpContext context,
        Problem problem,
        LocalizableText? detail = null,
        params (string Name, object? Value)[] members
    )
    {
        context.Response.StatusCode = problem.Status;
        var details = problem.ToDetails(detail);
        foreach (var (name, value) in members)
        {
            details.Extensions[name] = value;
        }

        await context
            .RequestServices.GetRequiredService<IProblemDetailsService>()
            .WriteAsync(new ProblemDetailsContext { HttpContext = context, ProblemDetails = details });
    }
}
