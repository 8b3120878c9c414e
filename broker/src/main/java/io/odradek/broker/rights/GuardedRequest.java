package io.odradek.broker.rights;

import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.net.ResponderInFront;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the {@link Verdict} on one request: the handler gets only the allowed parts. Refused parts are reported in the
 * handler's own form of a failure, and merged into its response.
 */
final class GuardedRequest<Q extends Request, R extends Response> {
    private final ApiHandler<Q> handler;
    private final Guard<Q, R> guard;
    private final Authority authority;
    private final Audit audit;
    private final RequestContext context;
    private final Decisions decisions;
    private final Responder responder;
    private @Nullable R refusals;

    /** Whether a part was refused for which the protocol has no response. */
    private boolean unreported;

    GuardedRequest(GuardedHandler<Q, R> guarded, RequestContext context, Decisions decisions, Responder responder) {
        this.handler = guarded.behind();
        this.guard = guarded.guard();
        this.authority = guarded.authority();
        this.audit = guarded.audit();
        this.context = context;
        this.decisions = decisions;
        this.responder = responder;
    }

    /** @param acls see {@link RequestContext#judgedBy()} */
    void enforce(Q request, Verdict<Q, R> verdict, Object acls) {
        if (verdict.refusesAnything()) {
            if (!authority.isAuditOnly() && authority.mayBeRestartedBroker(context)) {
                // A broker reconnects and retries, whereas it would pass an authorization error on to its clients.
                responder.close("its client id is reserved for brokers, and no registered broker has it");
                return;
            }
            audit.refused(context, guard.key(), verdict.missing());
        }
        if (!verdict.nothingLeft()) {
            audit.allowed(context, guard, verdict.allowed(), decisions.decided());
        }
        RequestContext judged = context.judgedBy(
                acls, new AuditedTopicRights(context, guard.key(), decisions, audit, authority.isAuditOnly()));
        if (authority.isAuditOnly()) {
            handler.handle(judged, request, responder);
        } else if (verdict.lacking() != null) {
            refuseWhole(request, verdict.lacking());
        } else if (verdict.refusals().isEmpty()) {
            handler.handle(
                    judged, verdict.allowed(), guard.veil() == null ? responder : new Merging(verdict.allowed()));
        } else {
            verdict.refusals().forEach(this::refuse);
            handleRest(judged, verdict);
        }
    }

    private void refuseWhole(Q request, Right lacking) {
        Optional<Response> refusal =
                handler.failure(context, request, lacking.refusal(), lacking.missing(context.principal()));
        if (guard.key() == ApiKey.FETCH && refusal.isPresent()) {
            Shard.Timer _ = context.shard().schedule(() -> responder.reply(refusal.get()), GuardedHandler.PAUSE_NANOS);
        } else {
            refusal.ifPresentOrElse(responder::reply, () -> responder.close("it lacks " + lacking));
        }
    }

    private void refuse(Verdict.Refusal<Q, R> refusal) {
        Parts.Split<Q> split = refusal.split();
        String why = split.missing().getFirst().missing(context.principal());
        split.refused().forEach((error, part) -> add(refusal.parts(), part, error, why));
        if (guard.isAllOrNone()) {
            add(refusal.parts(), split.allowed(), ErrorCode.OPERATION_NOT_ATTEMPTED, "Not attempted.");
        }
    }

    @SuppressWarnings("unchecked") // The handler's responses are those of its API.
    private void add(Parts<Q, R, ?, ?> parts, Q refused, ErrorCode error, String why) {
        Optional<Response> failure = handler.failure(context, refused, error, why);
        if (failure.isEmpty()) {
            unreported = true;
            return;
        }
        R reported = (R) failure.get();
        refusals = refusals == null ? reported : parts.join(refusals, reported);
    }

    private void handleRest(RequestContext judged, Verdict<Q, R> verdict) {
        if (!verdict.nothingLeft() || guard.isAskedAnyway()) {
            handler.handle(judged, guard.rest(verdict.allowed(), decisions.decided()), new Merging(verdict.allowed()));
        } else if (refusals == null || unreported) {
            responder.close("it may not ask for that (%s)".formatted(guard.key()));
        } else {
            responder.reply(refusals);
        }
    }

    /** Removes from the handler's response what the client may not see, and adds the refused parts. */
    private final class Merging implements ResponderInFront {
        private final Q asked;

        Merging(Q asked) {
            this.asked = asked;
        }

        @Override
        public Responder behind() {
            return responder;
        }

        @Override
        @SuppressWarnings("unchecked") // See above.
        public void reply(Response response) {
            R answer = (R) response;
            Guard.@Nullable Veil<Q, R> veil = guard.veil();
            if (veil == null) {
                merge(answer);
            } else {
                decisions.evaluate(rights -> veil.cover(asked, answer, rights), this::merge);
            }
        }

        private void merge(R answer) {
            // All parts of one API have their place in the same list.
            responder.reply(refusals == null ? answer : guard.parts().getFirst().join(answer, refusals));
        }

        @Override
        public void noReply() {
            if (unreported) {
                responder.close("it may not do all that it asked for (%s)".formatted(guard.key()));
            } else {
                responder.noReply();
            }
        }
    }
}
