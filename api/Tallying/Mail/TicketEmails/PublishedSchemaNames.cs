using Microsoft.AspNetCore.OpenApi;

namespace Actors.Api.Tallying.Mail;

/// <summary>Keeps the OpenAPI names of renamed types, because generated clients name their classes so.</summary>
internal static class PublishedSchemaNames
{
    private static readonly Dictionary<Type, string> s_names = new()
    {
        [typeof(TicketMailStatus)] = "CodeMail",
        [typeof(ListPage<TicketMailStatus>)] = "ListPageOfCodeMail",
        [typeof(TicketMailCounts)] = "CodeMailCounts",
        [typeof(TicketMailing)] = "CodeMailing",
        [typeof(SendTickets)] = "SendCodes",
        [typeof(ResendTicket)] = "ResendCode",
        [typeof(ResendTickets)] = "ResendCodes",
    };

    public static void KeepPublishedSchemaNames(this IServiceCollection services) =>
        services.PostConfigureAll<OpenApiOptions>(options =>
        {
            var createDefault = options.CreateSchemaReferenceId;
            options.CreateSchemaReferenceId = info => s_names.GetValueOrDefault(info.Type) ?? createDefault(info);
        });
}
