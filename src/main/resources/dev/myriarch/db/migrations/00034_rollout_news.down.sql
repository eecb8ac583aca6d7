DROP FUNCTION rollout_counts_note, rollout_news_forget, rollout_news_note CASCADE;
DROP TABLE rollout_counts, rollout_news;
