package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.platform.domain.AgentId;
import java.util.HashMap;
import java.util.Map;

/** Calls nobody: people or other tools change the version, and the rollout watches. */
final class ManualLauncher implements Launcher {
    @Override
    public int batchSize() {
        return Integer.MAX_VALUE;
    }

    @Override
    public Map<AgentId, Answer> start(Batch batch) {
        Map<AgentId, Answer> answers = new HashMap<>();
        batch.updates().forEach(each -> answers.put(each.agent(), new Answer.Started("")));
        return answers;
    }

    @Override
    public void cancel(Batch batch, Map<AgentId, String> references) {
        // Nobody was asked.
    }
}
